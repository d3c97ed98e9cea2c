// The functions of Lua's library `string` that can take long without a sign to the meter.
#include <cstring>

#include "store/scripts/pattern.hpp"

namespace store::scripts {
namespace {

void push_offset(lua_State* lua, std::size_t offset) {
  lua_pushinteger(lua, static_cast<lua_Integer>(offset));
}

int return_nil(lua_State* lua) {
  lua_pushnil(lua);
  return 1;
}

// The third argument counts from 1, or from the end.
std::size_t first_offset(lua_State* lua, Text subject) {
  const lua_Integer position = luaL_optinteger(lua, 3, 1), size = std::ssize(subject);
  return std::clamp<lua_Integer>(position < 0 ? position + size + 1 : position, 1, size + 1) - 1;
}

// The start of the first match from `begin` on.
std::optional<std::size_t> search(Matcher& matcher, std::size_t begin, std::size_t last) {
  for (; begin <= last; ++begin) {
    if (matcher.matches_at(begin)) return begin;
  }
  return std::nullopt;
}

int find_plain(lua_State* lua, Text subject, std::size_t begin, Text wanted) {
  // Unlike Text::find, memmem takes linear time.
  const auto* found = static_cast<const char*>(
      memmem(subject.data() + begin, subject.size() - begin, wanted.data(), wanted.size()));
  const std::size_t offset = found != nullptr ? found - subject.data() : subject.size();
  spend(50 + 3 * (offset - begin + wanted.size()));
  if (found == nullptr) return return_nil(lua);
  push_offset(lua, offset + 1);
  push_offset(lua, offset + wanted.size());
  return 2;
}

template <bool kFinds>
int string_search(lua_State* lua) {
  const Text subject = text_argument(lua, 1), pattern = text_argument(lua, 2);
  const std::size_t first = first_offset(lua, subject);
  if (kFinds && (lua_toboolean(lua, 4) != 0 || !std::strpbrk(pattern.data(), "^$*+?.([%-"))) {
    return find_plain(lua, subject, first, pattern);
  }
  Matcher matcher(lua, subject, pattern);
  const auto begin = search(matcher, first, matcher.take_anchor() ? first : subject.size());
  if (!begin.has_value()) return return_nil(lua);
  if (!kFinds) return matcher.push_captures();
  push_offset(lua, *begin + 1);
  push_offset(lua, matcher.end());
  return 2 + (matcher.has_captures() ? matcher.push_captures() : 0);
}

// Its upvalues are the subject, the pattern and the next offset.
int next_match(lua_State* lua) {
  const Text subject = text_at(lua, lua_upvalueindex(1));
  Matcher matcher(lua, subject, text_at(lua, lua_upvalueindex(2)));
  const auto begin = search(matcher, lua_tointeger(lua, lua_upvalueindex(3)), subject.size());
  if (!begin.has_value()) return 0;
  push_offset(lua, std::max(matcher.end(), *begin + 1));
  lua_replace(lua, lua_upvalueindex(3));
  return matcher.push_captures();
}

int string_gmatch(lua_State* lua) {
  for (const int index : {1, 2}) (void)text_argument(lua, index);
  lua_settop(lua, 2);
  push_offset(lua, 0);
  lua_pushcclosure(lua, next_match, 3);
  return 1;
}

// In `form`, "%1" stands for a capture, and "%0" for the whole match.
void add_filled_in(lua_State* lua, const Matcher& matcher, Text form, Buffer& out) {
  for (std::size_t i = 0; i < form.size(); ++i) {
    const bool is_escaped = form[i] == '%';
    const char symbol = !is_escaped ? form[i] : ++i < form.size() ? form[i] : '\0';
    if (!is_escaped || symbol < '0' || symbol > '9') {
      out.add(symbol);
    } else if (symbol == '0') {
      out.add(matcher.whole());
    } else {
      matcher.push_capture(symbol - '1');
      out.add(text_at(lua, -1));
      lua_pop(lua, 1);
    }
  }
}

void add_replacement(lua_State* lua, const Matcher& matcher, Buffer& out) {
  if (lua_isstring(lua, 3) != 0) return add_filled_in(lua, matcher, text_at(lua, 3), out);
  spend(50);
  if (lua_istable(lua, 3)) {
    matcher.push_capture(0);
    lua_gettable(lua, 3);
  } else {
    lua_pushvalue(lua, 3);
    lua_call(lua, matcher.push_captures(), 1);
  }
  const bool replaces = lua_toboolean(lua, -1) != 0;
  if (replaces && lua_isstring(lua, -1) == 0) {
    complain(lua, "invalid replacement value (a %s)", luaL_typename(lua, -1));
  }
  out.add(replaces ? text_at(lua, -1) : matcher.whole());
  lua_pop(lua, 1);
}

int string_gsub(lua_State* lua) {
  const Text subject = text_argument(lua, 1);
  Matcher matcher(lua, subject, text_argument(lua, 2));
  const int count_max = luaL_optint(lua, 4, INT32_MAX);
  luaL_argcheck(lua, lua_isstring(lua, 3) || lua_istable(lua, 3) || lua_isfunction(lua, 3), 3,
                "string/function/table expected");
  const std::size_t last = matcher.take_anchor() ? 0 : subject.size();
  Buffer out;
  std::size_t copied = 0;
  int count = 0;
  for (std::size_t next = 0; count < count_max; ++count) {
    const auto begin = search(matcher, next, last);
    if (!begin.has_value()) break;
    out.add(subject.substr(copied, *begin - copied));
    add_replacement(lua, matcher, out);
    copied = matcher.end();
    next = std::max(copied, *begin + 1);
  }
  out.add(subject.substr(copied));
  push_text(lua, out.text());
  lua_pushinteger(lua, count);
  return 2;
}

int string_rep(lua_State* lua) {
  const Text text = text_argument(lua, 1);
  const std::size_t size = text.size() * std::max(luaL_checkint(lua, 2), 0);
  Buffer out;
  out.reserve(size);
  if (size > 0) out.add(text);
  while (out.text().size() < size) out.add(out.text().substr(0, size - out.text().size()));
  push_text(lua, out.text());
  return 1;
}

}  // namespace

void open_strings(lua_State* lua) {
  set_functions(lua, "string",
                {{"find", string_search<true>},
                 {"gfind", string_gmatch},
                 {"gmatch", string_gmatch},
                 {"gsub", string_gsub},
                 {"match", string_search<false>},
                 {"rep", string_rep},
                 {"dump", nullptr}});
}

}  // namespace store::scripts
