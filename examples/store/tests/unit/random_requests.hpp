// Requests with the right number of words, many of which make sense.
#pragma once

#include <array>
#include <functional>
#include <map>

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

// The arguments of commands that random words would seldom satisfy. "a|b" is one of the two, "?"
// is a random word, "#" is the id of a stream's entry, and the arguments may end at a ".".
inline const std::multimap<Text, Text> kShapes{
    {"copy", "k|x|h k|x|h db 0|1|15 . replace"},
    {"move", "k|x|h|l 0|1|15"},
    {"select", "0|0|0|1|15"},
    {"swapdb", "0|1 0|1|15"},
    {"xack", "x g|h # . # #"},
    {"xadd", "x *|*|#|1-* ? ? . ? ?"},
    {"xadd", "x maxlen|minid ~|= 2|100|# * ? ?"},
    {"xautoclaim", "x g|h a|b 0|5 -|# . count 1|2 . justid"},
    {"xclaim", "x g|h a|b 0|5 # . # force . idle|time|retrycount|lastid ? . justid"},
    {"xdel", "x # . # #"},
    {"xgroup", "create x g|h 0|$|# . mkstream . entriesread ?"},
    {"xgroup", "createconsumer|delconsumer x g|h a|b"},
    {"xgroup", "setid|destroy x g|h . 0|$|# . entriesread ?"},
    {"xinfo", "stream x . full . count ?"},
    {"xinfo", "groups|consumers x . g|h"},
    {"xpending", "x g|h . -|# +|# ? . a|b"},
    {"xrange", "x -|# +|# . count ?"},
    {"xread", "count|block ? streams x 0|$|#"},
    {"xreadgroup", "group g|h a|b count|count|block 1|2|0 streams x >|>|0|#"},
    {"xreadgroup", "group g|h a|b streams x x|k >|0 >|0"},
    {"xrevrange", "x +|# -|# . count ?"},
    {"xsetid", "x # . entriesadded ? . maxdeletedid #"},
    {"xtrim", "x maxlen|minid ~|= 0|2|# . limit ?"},
};

inline std::string shaped_request(const Draw& draw, Text name, Text shape) {
  const auto split = [](Text text, char at) {
    std::vector<Text> parts;
    for (std::size_t end = 0; end != Text::npos; text.remove_prefix(end + 1)) {
      parts.push_back(text.substr(0, end = text.find(at)));
    }
    return parts;
  };
  constexpr std::array kIds{"0-1", "0-2", "0-3", "1", "1-1", "2", "50", "99", "99-1", "99-2"};
  std::vector<Text> words{name};
  for (const Text part : split(shape, ' ')) {
    if (part == "." && draw(2) == 0) break;
    if (part == ".") continue;
    const std::vector<Text> choices = split(part, '|');
    Text word = choices[draw(choices.size())];
    if (word == "#") word = kIds[draw(kIds.size())];
    words.push_back(word == "?" || draw(40) == 0 ? random_word(draw, "x") : word);
  }
  return encode_request(words);
}

// For version 0, the requests must stay as they are: a test knows their outcome in Synod 0.2.
inline std::string random_state_request(const Draw& draw, synod::StateVersion version = 1) {
  constexpr std::array kFillers{"set",  "hset", "rpush",  "sadd",      "zadd",
                                "xadd", "xadd", "xgroup", "xreadgroup"};
  static const std::vector<const Command*> kOldestFirst = [] {
    std::vector<const Command*> all;
    for (const Command& command : all_commands()) all.push_back(&command);
    std::ranges::stable_sort(all, {}, &Command::since);
    return all;
  }();
  const std::size_t known =
      std::ranges::upper_bound(kOldestFirst, version, {}, &Command::since) - kOldestFirst.begin();
  const Command& command = draw(5) == 0
                               ? *find_command(kFillers[draw(version == 0 ? 5 : kFillers.size())])
                               : *kOldestFirst[draw(known)];
  const std::size_t shapes = version == 0 ? 0 : kShapes.count(command.name);
  if (shapes == 0 || draw(8) == 0) return random_request(draw, command.name, command.arity);
  return shaped_request(draw, command.name,
                        std::next(kShapes.lower_bound(command.name), draw(shapes))->second);
}

}  // namespace store
