// synod-journal: the same as `synod journal`, also in a build without the command synod.
#include "tools/journal/synod_journal.hpp"

int main(int count, char** arguments) {
  synod::tools::StandardOutput output;
  return synod::tools::run_journal(synod::tools::arguments_of(count, arguments), output);
}
