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

// The C library declares these functions only for some compilers.

Quad quad_acos(Quad) asm("acosf128");          // As std::acos().
Quad quad_acosh(Quad) asm("acoshf128");        // As std::acosh().
Quad quad_asin(Quad) asm("asinf128");          // As std::asin().
Quad quad_asinh(Quad) asm("asinhf128");        // As std::asinh().
Quad quad_atan(Quad) asm("atanf128");          // As std::atan().
Quad quad_atan2(Quad, Quad) asm("atan2f128");  // As std::atan2().
Quad quad_atanh(Quad) asm("atanhf128");        // As std::atanh().
Quad quad_cos(Quad) asm("cosf128");            // As std::cos().
Quad quad_cosh(Quad) asm("coshf128");          // As std::cosh().
Quad quad_exp(Quad) asm("expf128");            // As std::exp().
Quad quad_log(Quad) asm("logf128");            // As std::log().
Quad quad_log10(Quad) asm("log10f128");        // As std::log10().
Quad quad_log2(Quad) asm("log2f128");          // As std::log2().
Quad quad_pow(Quad, Quad) asm("powf128");      // As std::pow().
Quad quad_sin(Quad) asm("sinf128");            // As std::sin().
Quad quad_sinh(Quad) asm("sinhf128");          // As std::sinh().
Quad quad_tan(Quad) asm("tanf128");            // As std::tan().
Quad quad_tanh(Quad) asm("tanhf128");          // As std::tanh().

}  // namespace synod
