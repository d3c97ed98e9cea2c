// synod-replay: the same as `synod replay`, also in a build without the command synod.
#include "tools/replay/replay.hpp"

int main(int count, char** arguments) {
  synod::tools::StandardOutput output;
  return synod::tools::run_replay(synod::tools::arguments_of(count, arguments), output);
}
