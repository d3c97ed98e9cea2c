#include <synod/decorations/master_leases.hpp>

namespace synod {

ReadVerdict MasterLeases::on_read(DecorationContext& /*context*/, ReadRequest& request) {
  request.lease = options_.duration;
  return ReadVerdict::kProceed;
}

}  // namespace synod
