#include "store/scripts/json.hpp"

namespace store::scripts {
namespace {

class JsonWriter {
 public:
  explicit JsonWriter(lua_State* lua) : lua_(lua) {}

  // The value at the top.
  void write(int depth) {
    spend(30);
    switch (lua_type(lua_, -1)) {
      case LUA_TSTRING:
        return write_string(text_at(lua_, -1));
      case LUA_TNUMBER:
        return write_number(-1);
      case LUA_TBOOLEAN:
        return out_.add(lua_toboolean(lua_, -1) != 0 ? "true" : "false");
      case LUA_TTABLE:
        return write_table(depth + 1);
      case LUA_TNIL:
      case LUA_TLIGHTUSERDATA:
        return out_.add("null");
      default:
        refuse(-1, "type not supported");
    }
  }
  [[nodiscard]] Text text() const { return out_.text(); }

 private:
  [[noreturn]] void refuse(int index, const char* reason) {
    complain(lua_, "Cannot serialise %s: %s", luaL_typename(lua_, index), reason);
  }

  void write_string(Text text) {
    spend(2 * text.size());
    out_.add('"');
    std::size_t written = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
      const auto byte = static_cast<unsigned char>(text[i]);
      if (byte >= ' ' && byte != '"' && byte != '\\' && byte != '/' && byte != 0x7f) continue;
      out_.add(text.substr(written, i - written));
      written = i + 1;
      out_.add('\\');
      if (const std::size_t index = kEscapedBytes.find(text[i]); index != Text::npos) {
        out_.add(kEscapeLetters[index]);
      } else {
        out_.add("u00");
        for (const int digit : {byte / 16, byte % 16}) out_.add("0123456789abcdef"[digit]);
      }
    }
    out_.add(text.substr(written));
    out_.add('"');
  }

  void write_number(int index) {
    const double number = lua_tonumber(lua_, index);
    if (std::isfinite(number) || settings_.encodes_invalid == 1) {
      return out_.add(NumberText(number, settings_.digits).text());
    }
    if (settings_.encodes_invalid == 0) refuse(index, "must not be NaN or Inf");
    out_.add("null");
  }

  // 0 if the table must become an object.
  int array_size() {
    double highest = 0, count = 0;
    for (lua_pushnil(lua_); lua_next(lua_, -2) != 0; lua_pop(lua_, 1), ++count) {
      const double key = lua_type(lua_, -2) == LUA_TNUMBER ? lua_tonumber(lua_, -2) : 0;
      if (key < 1 || key != std::floor(key)) {
        lua_pop(lua_, 2);
        return 0;
      }
      highest = std::max(highest, key);
    }
    const bool is_sparse = settings_.sparse_ratio > 0 && highest > settings_.sparse_safe &&
                           highest > count * settings_.sparse_ratio;
    if (highest > INT32_MAX) return 0;
    if (is_sparse && settings_.converts_sparse == 0) refuse(-1, "excessively sparse array");
    return is_sparse ? 0 : static_cast<int>(highest);
  }

  void write_table(int depth) {
    if (depth > std::min(settings_.encode_depth, kDepthMax) || lua_checkstack(lua_, 3) == 0) {
      complain(lua_, "Cannot serialise, excessive nesting (%d)", depth);
    }
    const int size = array_size();
    if (size == 0) return write_object(depth);
    for (int i = 0; i < size; ++i) {
      out_.add(i == 0 ? '[' : ',');
      lua_rawgeti(lua_, -1, i + 1);
      write(depth);
      lua_pop(lua_, 1);
    }
    out_.add(']');
  }

  void write_object(int depth) {
    out_.add('{');
    Text separator;
    for (lua_pushnil(lua_); lua_next(lua_, -2) != 0; lua_pop(lua_, 1)) {
      out_.add(separator);
      separator = ",";
      if (lua_type(lua_, -2) == LUA_TSTRING) {
        write_string(text_at(lua_, -2));
      } else if (lua_type(lua_, -2) == LUA_TNUMBER) {
        out_.add('"');
        write_number(-2);
        out_.add('"');
      } else {
        refuse(-2, "table key must be a number or string");
      }
      out_.add(':');
      write(depth);
    }
    out_.add('}');
  }

  lua_State* lua_;
  const JsonSettings& settings_ = running->json;
  Buffer out_;
};

}  // namespace

int json_encode(lua_State* lua) {
  luaL_argcheck(lua, lua_gettop(lua) == 1, 1, "expected 1 argument");
  JsonWriter writer(lua);
  writer.write(0);
  push_text(lua, writer.text());
  return 1;
}

}  // namespace store::scripts
