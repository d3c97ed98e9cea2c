// File: quad_math.hpp
//
// exp(), sin() and their like with the same result on every processor, for a state's apply(). The C
// library chooses its code for `double` by the processor's features, and the results differ in the
// last bit. These functions of glibc compute with 128 bits in software, which is much slower. Round
// their result with static_cast<double>.
#pragma once

namespace synod {

#ifdef __x86_64__
// A floating-point number of 128 bits.
using Quad = __float128;
#else
// A floating-point number of 128 bits.
using Quad = long double;
#endif

// Each is like the function of <cmath> with the rest of its name. The C library declares them only
// for some compilers.
Quad quad_acos(Quad) asm("acosf128");
Quad quad_acosh(Quad) asm("acoshf128");
Quad quad_asin(Quad) asm("asinf128");
Quad quad_asinh(Quad) asm("asinhf128");
Quad quad_atan(Quad) asm("atanf128");
Quad quad_atan2(Quad, Quad) asm("atan2f128");
Quad quad_atanh(Quad) asm("atanhf128");
Quad quad_cos(Quad) asm("cosf128");
Quad quad_cosh(Quad) asm("coshf128");
Quad quad_exp(Quad) asm("expf128");
Quad quad_log(Quad) asm("logf128");
Quad quad_log10(Quad) asm("log10f128");
Quad quad_log2(Quad) asm("log2f128");
Quad quad_pow(Quad, Quad) asm("powf128");
Quad quad_sin(Quad) asm("sinf128");
Quad quad_sinh(Quad) asm("sinhf128");
Quad quad_tan(Quad) asm("tanf128");
Quad quad_tanh(Quad) asm("tanhf128");

}  // namespace synod
