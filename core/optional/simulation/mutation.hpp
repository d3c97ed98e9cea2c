// Frames that are changed on their way.
#pragma once

#include <synod/bytes.hpp>
#include <synod/prng.hpp>

namespace synod::simulation {

// Mutates `frame`: flips bits, overwrites a run, truncates, extends or duplicates a piece. With
// `mended` it repairs both checksums, so that the decoder must validate the content.
void mutate_frame(Prng& prng, bool mended, Bytes& frame);

}  // namespace synod::simulation
