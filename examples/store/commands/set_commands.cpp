// The members of one set.
#include "store/commands/element_commands.hpp"

namespace store {
namespace {

void sadd(Call& call) {
  auto members = call.database.edit<Set>(call.next());
  std::size_t added = 0;
  for (const Text member : call.rest()) added += members.put(member);
  if (added > 0) members.commit();
  call.reply.integer(added);
}

void smembers(Call& call) { reply_members(call.reply, call.database.read<Set>(call[1])); }

void smismember(Call& call) {
  const Set& members = call.database.read<Set>(call.next());
  call.reply.array(call.left());
  for (const Text member : call.rest()) call.reply.integer(members.contains(member));
}

void smove(Call& call) {
  auto source = call.database.edit<Set>(call[1]);
  const bool is_member = source->contains(call[3]);
  call.reply.integer(is_member);
  if (source->size() == 0 || call[1] == call[2]) return;
  auto target = call.database.edit<Set>(call[2]);
  if (source.erase(call[3])) source.commit();
  if (is_member && target.put(call[3])) target.commit();
}

void spop(Call& call) {
  const Text key = call.next();
  require(call.left() <= 1, kSyntaxError);
  const bool has_count = call.left() == 1;
  const std::int64_t count = has_count ? call.at_least(0, kNotPositive) : 1;
  auto members = call.database.edit<Set>(key);
  std::vector<std::string> popped;
  for (const auto& member : draw_elements(members->elements(), count, call)) {
    popped.emplace_back(member->name());
  }
  if (has_count) call.reply.set(popped.size());
  if (!has_count && popped.empty()) call.reply.null();
  for (const std::string& member : popped) {
    members.erase(member);
    call.reply.string(member);
  }
  if (!popped.empty()) members.commit();
}

}  // namespace

Commands set_commands() {
  return {
      {"sadd", -3, kGrows, sadd},
      {"scard", 2, kReads, count_elements<Set>},
      {"sismember", 3, kReads, contains_element<Set>},
      {"smembers", 2, kReads, smembers},
      {"smismember", -3, kReads, smismember},
      {"smove", 4, kGrows, smove, kTwoKeys},
      {"spop", -2, kWrites, spop},
      {"srandmember", -2, kReads, reply_drawn<Set>},
      {"srem", -3, kWrites, erase_elements<Set>},
      {"sscan", -3, kReads, scan_collection<Set>},
  };
}

}  // namespace store
