// The table `cjson`. A setting lasts until the script ends.
#include "store/scripts/json.hpp"

namespace store::scripts {
namespace {

// Each of these sets `value` if the argument is given, and pushes it.
void number_setting(lua_State* lua, int index, int& value, int min, int max) {
  if (!lua_isnil(lua, index)) {
    const int given = luaL_checkint(lua, index);
    if (given < min || given > max) {
      luaL_argerror(lua, 1, lua_pushfstring(lua, "expected integer between %d and %d", min, max));
    }
    value = given;
  }
  lua_pushinteger(lua, value);
}

void switch_setting(lua_State* lua, int& value, const char* third = nullptr) {
  const char* const names[] = {"off", "on", third, nullptr};
  if (lua_isboolean(lua, 1)) {
    value = lua_toboolean(lua, 1);
  } else if (!lua_isnil(lua, 1)) {
    value = luaL_checkoption(lua, 1, nullptr, names);
  }
  value < 2 ? lua_pushboolean(lua, value) : lua_pushstring(lua, third);
}

JsonSettings& settings_with_arguments(lua_State* lua, int count) {
  luaL_argcheck(lua, lua_gettop(lua) <= count, count + 1, "found too many arguments");
  lua_settop(lua, count);
  return running->json;
}

template <int JsonSettings::* kSetting, int kMax>
int json_number(lua_State* lua) {
  number_setting(lua, 1, settings_with_arguments(lua, 1).*kSetting, 1, kMax);
  return 1;
}

template <int JsonSettings::* kSetting, bool kAllowsNull = false>
int json_switch(lua_State* lua) {
  switch_setting(lua, settings_with_arguments(lua, 1).*kSetting, kAllowsNull ? "null" : nullptr);
  return 1;
}

int json_sparse_array(lua_State* lua) {
  JsonSettings& settings = settings_with_arguments(lua, 3);
  switch_setting(lua, settings.converts_sparse);
  number_setting(lua, 2, settings.sparse_ratio, 0, INT32_MAX);
  number_setting(lua, 3, settings.sparse_safe, 0, INT32_MAX);
  return 3;
}

}  // namespace

void open_json(lua_State* lua) {
  set_functions(lua, "cjson",
                {{"decode", json_decode},
                 {"decode_invalid_numbers", json_switch<&JsonSettings::decodes_invalid>},
                 {"decode_max_depth", json_number<&JsonSettings::decode_depth, INT32_MAX>},
                 {"encode", json_encode},
                 {"encode_invalid_numbers", json_switch<&JsonSettings::encodes_invalid, true>},
                 {"encode_keep_buffer", json_switch<&JsonSettings::keeps_buffer>},
                 {"encode_max_depth", json_number<&JsonSettings::encode_depth, INT32_MAX>},
                 {"encode_number_precision", json_number<&JsonSettings::digits, 14>},
                 {"encode_sparse_array", json_sparse_array}});
  lua_pushlightuserdata(lua, nullptr);
  lua_setfield(lua, -2, "null");
}

}  // namespace store::scripts
