// Requests with the right number of words, many of which make sense.
#pragma once

#include <array>
#include <functional>

#include "store/commands/command.hpp"

namespace store {

using Draw = std::function<std::size_t(std::size_t bound)>;

inline Text random_word(const Draw& draw, Text key) {
  static const std::string kLong(kSmallBytesMax + 1, 'x');
  static constexpr auto kUsual = std::to_array<Text>({"0", "1", "1", "2", "3", "-1", "-2", "100"});
  static const auto kOdd = std::to_array<Text>({"",
                                                "h",
                                                "l",
                                                "s",
                                                "z",
                                                "k",
                                                kLong,
                                                kLong,
                                                "5000",
                                                "9223372036854775807",
                                                "-9223372036854775808",
                                                "0.5",
                                                "1e308",
                                                "inf",
                                                "-inf",
                                                "(1",
                                                "[1",
                                                "-",
                                                "+",
                                                "*",
                                                "[^a-",
                                                "*->1",
                                                "#1",
                                                "i64",
                                                "u7",
                                                "0000000000000001-1"});
  static constexpr auto kKeywords = std::to_array<Text>(
      {"nx",      "xx",      "gt",   "lt",     "get",     "set",        "px",         "exat",
       "keepttl", "persist", "left", "right",  "min",     "max",        "count",      "limit",
       "match",   "type",    "rank", "maxlen", "after",   "withscores", "withvalues", "byscore",
       "bylex",   "rev",     "incr", "incrby", "weights", "aggregate",  "overflow",   "sat",
       "fail",    "bit",     "and",  "not",    "idx",     "by",         "alpha",      "store",
       "replace", "id",      "auth", "help",   "exec"});
  switch (draw(8)) {
    case 0:
      return key;
    case 1:
    case 2:
      return kOdd[draw(kOdd.size())];
    case 3:
      return kKeywords[draw(kKeywords.size())];
    default:
      return kUsual[draw(kUsual.size())];
  }
}

inline std::string random_request(const Draw& draw, Text name, int arity) {
  // The first letter of most commands tells the type.
  Text key = name.substr(name.starts_with('b'), 1);
  if (key == "r") key = "l";
  if (Text("hlsz").find(key) == Text::npos || name.starts_with("set")) key = "k";
  const std::size_t bar = name.find('|');
  std::vector<Text> words{name.substr(0, bar)};
  if (bar != Text::npos) words.push_back(name.substr(bar + 1));
  const std::size_t size = std::abs(arity) + (arity < 0 && draw(2) == 0 ? draw(8) : 0);
  if (words.size() < size && draw(4) > 0) words.push_back(key);
  while (words.size() < size) words.push_back(random_word(draw, key));
  return encode_request(words);
}

inline std::string random_state_request(const Draw& draw) {
  constexpr std::array kFillers{"set", "hset", "rpush", "sadd", "zadd"};
  const Command& command = draw(5) == 0 ? *find_command(kFillers[draw(kFillers.size())])
                                        : all_commands()[draw(all_commands().size())];
  return random_request(draw, command.name, command.arity);
}

}  // namespace store
