// The values' own headers do not declare describe(), which a program may have defined for them.
#include <synod/replica.hpp>

namespace synod::printing {

std::string described(const Entry& entry) { return describe(entry); }
std::string described(const Message& message) { return describe(message); }
std::string described(const Record& record) { return describe(record); }

}  // namespace synod::printing
