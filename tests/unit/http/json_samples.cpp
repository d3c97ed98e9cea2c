// Prints values of many types with their schemas, for json_schema_test.py.
#include <iostream>

#include <cereal/types/base_class.hpp>
#include <cereal/types/memory.hpp>

#include "parcel.hpp"

namespace samples {

struct Tree {
  std::vector<Tree> branches;
  std::unique_ptr<Tree> graft;

  void serialize(auto& archive) { archive(CEREAL_NVP(branches), CEREAL_NVP(graft)); }
};

// Its name is also that of a class in parcel.hpp.
struct Street : post::Street {
  std::array<double, 2> place = {};
  std::multimap<int, bool> lights;

  void serialize(auto& archive) {
    archive(cereal::base_class<post::Street>(this), CEREAL_NVP(place), CEREAL_NVP(lights));
  }
};

template <class T>
struct Page {
  std::vector<T> items;

  void serialize(auto& archive) { archive(CEREAL_NVP(items)); }
};

struct Note {
  std::string text;
  int priority = 0;

  void save(auto& archive) const {
    archive(CEREAL_NVP(text));
    if (priority != 0) archive(CEREAL_NVP(priority));
  }
};

struct Colour {};

}  // namespace samples

template <>
struct synod::JsonFormat<samples::Colour> {
  static constexpr std::string_view kSchema = R"({"enum":["red"]})";
  static std::string write(const samples::Colour& /*colour*/) { return R"("red")"; }
  static void read(std::string_view /*text*/, samples::Colour& /*colour*/) {}
};

namespace samples {
namespace {

template <class T>
void print(synod::json::Schemas& schemas, const char* name, const std::vector<T>& values) {
  using synod::json::describe, synod::json::Use;
  std::cout << '"' << name << R"(":{"request":)" << schemas.add(describe<T>, Use::kRequest)
            << R"(,"response":)" << schemas.add(describe<T>, Use::kResponse) << R"(,"values":)"
            << synod::to_json(values).value() << "},";
}

}  // namespace
}  // namespace samples

int main() {
  using namespace samples;
  synod::json::Schemas schemas;
  std::cout << '{';
  print<post::Parcel>(schemas, "parcel", {{}, post::full_parcel()});
  print<post::Order>(schemas, "order", {{}, post::extreme_order()});
  std::vector<Tree> trees(1);
  trees[0].branches.emplace_back().graft = std::make_unique<Tree>();
  print(schemas, "tree", trees);
  const Street street = {
      {"\xff", 255}, {-0.0, std::numeric_limits<double>::infinity()}, {{1, true}}};
  print<Page<Street>>(schemas, "page", {{{street}}});
  print<Note>(schemas, "note", {{"plain", 0}, {"urgent", 1}});
  print<Colour>(schemas, "colour", {Colour()});
  std::cout << R"("components":{"schemas":)" << schemas.components() << "}}\n";
}
