// The commands in a build without synod::groups.
#include "tools/journal/group_commands.hpp"

namespace synod::tools {
namespace {

absl::Status lacks_groups() {
  return absl::UnimplementedError("this program was built without synod::groups");
}

}  // namespace

bool is_archive_of_groups(const std::string& /*path*/) { return false; }

absl::Status examine_archive(const std::string& /*path*/, bool /*lists*/, Output& /*output*/) {
  return lacks_groups();
}

void print_imports(const std::string& /*directory*/, Output& /*output*/) {}

absl::Status recover_groups(const GroupRecovery& /*call*/, Output& /*output*/) {
  return lacks_groups();
}

absl::Status import_cluster(const GroupImport& /*call*/, Output& /*output*/) {
  return lacks_groups();
}

}  // namespace synod::tools
