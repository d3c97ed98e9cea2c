// Turns replies into Lua values, and a script's result into a reply, by Redis' rules.
#include "store/scripts/run.hpp"

namespace store::scripts {
namespace {

// Replaces the value at the top with {name = value}.
void wrap_in_table(lua_State* lua, const char* name) {
  lua_createtable(lua, 0, 1);
  lua_insert(lua, -2);
  lua_setfield(lua, -2, name);
}

void push_aggregate(lua_State* lua, char kind, int count, Text& replies) {
  luaL_checkstack(lua, 4, "a reply is nested too deeply");
  lua_createtable(lua, kind == '*' ? count : 0, 0);
  for (int i = 1; i <= count; ++i) {
    if (kind == '*') lua_pushinteger(lua, i);
    push_reply(lua, replies);
    if (kind == '%') push_reply(lua, replies);
    if (kind == '~') lua_pushboolean(lua, 1);
    lua_rawset(lua, -3);
  }
  if (kind != '*') wrap_in_table(lua, kind == '%' ? "map" : "set");
}

std::string on_one_line(Text text) {
  std::string line(text);
  std::ranges::replace_if(line, [](char each) { return each == '\r' || each == '\n'; }, ' ');
  return line;
}

// It runs no Lua code and raises no Lua error.
class ResultWriter {
 public:
  ResultWriter(lua_State* lua, Run& run)
      : lua_(lua),
        reply_(run.call.reply),
        out_(run.call.answer.replies),
        begin_(out_.size()),
        is_resp3_(run.call.batch.protocol == Protocol::kResp3),
        has_booleans_(run.protocol == Protocol::kResp3) {}

  // Pops the value.
  void write(int depth) {
    const int below = lua_gettop(lua_) - 1;
    const std::size_t size_before = out_.size();
    const int type = lua_type(lua_, -1);
    if (depth > kDepthMax || lua_checkstack(lua_, 5) == 0) {
      reply_.error("ERR reached lua stack limit");
    } else if (type == LUA_TSTRING) {
      reply_.string(text_at(lua_, -1));
    } else if (type == LUA_TNUMBER) {
      reply_.integer(truncated(lua_tonumber(lua_, -1)));
    } else if (type == LUA_TBOOLEAN) {
      write_boolean(lua_toboolean(lua_, -1) != 0);
    } else if (type != LUA_TTABLE) {
      reply_.null();
    } else if (!write_tagged()) {
      write_collection(depth + 1);
      return lua_settop(lua_, below);
    }
    lua_settop(lua_, below);
    spend(50 + out_.size() - size_before);
    if (out_.size() - begin_ > kReplyBytesMax) throw Error{std::string(kReplyTooLarge), true};
  }

 private:
  void write_boolean(bool value) {
    if (has_booleans_ && is_resp3_) {
      out_ += value ? "#t\r\n" : "#f\r\n";
    } else {
      value || has_booleans_ ? reply_.integer(value) : reply_.null();
    }
  }

  // A table that stands for a single value. Returns whether it is one.
  bool write_tagged() {
    if (push_field(lua_, "err", LUA_TSTRING)) {
      reply_.error(line_at_top());
    } else if (push_field(lua_, "ok", LUA_TSTRING)) {
      reply_.status(on_one_line(line_at_top()));
    } else if (push_field(lua_, "double", LUA_TNUMBER)) {
      spend(200);
      reply_.score(with_plain_nan(lua_tonumber(lua_, -1)));
    } else if (push_field(lua_, "big_number", LUA_TSTRING)) {
      const std::string digits = on_one_line(text_at(lua_, -1));
      is_resp3_ ? void(out_ += '(' + digits + "\r\n") : reply_.string(digits);
    } else {
      return write_verbatim();
    }
    return true;
  }

  Text line_at_top() {
    const Text line = before_zero(text_at(lua_, -1));
    spend(4 * line.size());
    return line;
  }

  bool write_verbatim() {
    if (!push_field(lua_, "verbatim_string", LUA_TTABLE)) return false;
    if (push_field(lua_, "format", LUA_TSTRING)) {
      std::string format(before_zero(text_at(lua_, -1).substr(0, 3)));
      format.resize(3, ' ');
      lua_pop(lua_, 1);
      if (push_field(lua_, "string", LUA_TSTRING)) {
        const Text text = text_at(lua_, -1);
        reply_.verbatim(text);
        if (is_resp3_) out_.replace(out_.size() - text.size() - Text("txt:\r\n").size(), 3, format);
        return true;
      }
    }
    lua_pop(lua_, 1);
    return false;
  }

  void write_collection(int depth) {
    const bool is_map = push_field(lua_, "map", LUA_TTABLE);
    if (!is_map && !push_field(lua_, "set", LUA_TTABLE)) return write_array(depth);
    std::size_t count = 0;
    for (lua_pushnil(lua_); lua_next(lua_, -2) != 0; lua_pop(lua_, 1)) ++count;
    is_map ? reply_.map(count) : reply_.set(count);
    for (lua_pushnil(lua_); lua_next(lua_, -2) != 0;) {
      lua_pushvalue(lua_, -2);
      write(depth);
      is_map ? write(depth) : lua_pop(lua_, 1);
    }
  }

  // It ends before the first nil.
  void write_array(int depth) {
    int count = 0;
    for (; lua_rawgeti(lua_, -1, count + 1), !lua_isnil(lua_, -1); lua_pop(lua_, 1)) ++count;
    lua_pop(lua_, 1);
    reply_.array(count);
    for (int i = 1; i <= count; ++i) {
      lua_rawgeti(lua_, -1, i);
      write(depth);
    }
  }

  lua_State* lua_;
  Reply& reply_;
  std::string& out_;  // The reply's text, for the types that no command uses.
  std::size_t begin_;
  bool is_resp3_, has_booleans_;
};

}  // namespace

// The store has written the replies itself, so they are well-formed.
void push_reply(lua_State* lua, Text& replies) {
  spend(100);
  const char kind = replies[0];
  const Text line = replies.substr(1, replies.find('\r') - 1);
  replies.remove_prefix(line.size() + 3);
  const std::int64_t number = parse_integer(line).value_or(0);
  if (kind == ':') {
    lua_pushnumber(lua, static_cast<double>(number));
  } else if (kind == '+') {
    push_text(lua, line);
    wrap_in_table(lua, "ok");
  } else if (kind == '-') {
    push_error(lua, line);
    lua_pushboolean(lua, 1);
    lua_setfield(lua, -2, "ignore_error_stats_update");  // Redis shows this field too.
  } else if (kind == ',') {
    lua_pushnumber(lua, std::strtod(line.data(), nullptr));
    wrap_in_table(lua, "double");
  } else if (kind == '_') {
    lua_pushnil(lua);
  } else if (number < 0) {
    lua_pushboolean(lua, 0);
  } else if (kind == '$' || kind == '=') {
    push_text(lua, replies.substr(0, number));
    replies.remove_prefix(number + 2);
  } else {
    push_aggregate(lua, kind, static_cast<int>(number), replies);
  }
}

void push_error(lua_State* lua, Text text) {
  spend(text.size());
  text = before_zero(text);
  const std::size_t space = text.find(' ');
  Text message = space == Text::npos ? text : text.substr(space + 1);
  message.remove_prefix(std::min(message.find_first_not_of("\r\n"), message.size()));
  push_text(lua, space == Text::npos ? "ERR " : text.substr(0, space + 1));
  push_text(lua, message.substr(0, message.find_last_not_of("\r\n") + 1));
  lua_concat(lua, 2);
  wrap_in_table(lua, "err");
}

void write_result(lua_State* lua, Run& run) { ResultWriter(lua, run).write(0); }

}  // namespace store::scripts
