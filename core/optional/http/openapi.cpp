#include "http/openapi.hpp"

#include <algorithm>
#include <format>
#include <set>
#include <vector>

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <synod/detail/encoding/json_string.hpp>

#include "http/problem.hpp"

namespace synod::http_detail {
namespace {

// The name of a class has no dot, so no schema of the state has this name.
constexpr const char* kProblemReference = R"({"$ref":"#/components/schemas/Synod.Problem"})";
// It describes what json_of() writes.
constexpr const char* kProblemComponent =
    R"("Synod.Problem":{"type":"object","required":["title","status","detail","fate"],)"
    R"("description":"A failure of the request or of the cluster. It has no member `error`.",)"
    R"("properties":{"title":{"type":"string"},"status":{"type":"integer"},)"
    R"("detail":{"type":"string"},)"
    R"("fate":{"type":"string","enum":["did-not-happen","unknown","happened"]},)"
    R"("kind":{"type":"string"},"path":{"type":"string"},"ready":{"type":"boolean"},)"
    R"("machines":{"type":"array","items":{"type":["integer","string"]}}}})";

constexpr const char* kGroupParameter =
    R"({"name":"group","in":"path","required":true,)"
    R"("schema":{"type":["integer","string"],"minimum":1,"pattern":"^[0-9]+$"}})";
constexpr const char* kTimeoutParameter =
    R"({"name":"timeout","in":"query","description":"From 1ms to 60s. The default is 10s.",)"
    R"("schema":{"type":"string"}})";
constexpr const char* kKeyParameter =
    R"({"name":"Idempotency-Key","in":"header","description":"Give each entry a new UUID of )"
    R"(version 7. A repeat then gets the first response, and has no effect.",)"
    R"("schema":{"type":"string","minLength":1,"maxLength":255}})";
constexpr const char* kStaleParameter =
    R"({"name":"stale","in":"query","description":"The answer may lack the latest entries.",)"
    R"("schema":{"type":"boolean"}})";
constexpr const char* kFeedParameters =
    R"({"name":"after","in":"query","schema":{"type":"string"}},)"
    R"({"name":"Last-Event-ID","in":"header","schema":{"type":"string"}})";
constexpr const char* kPositionHeader =
    R"("headers":{"Synod-Position":{"description":"Follow the feed from here.",)"
    R"("schema":{"type":"string"}}},)";
constexpr const char* kBytesContent =
    R"("application/octet-stream":{"schema":{"type":"string","format":"binary"}})";

std::string schema_for_any_of(const std::set<std::string>& schemas) {
  if (schemas.size() == 1) return *schemas.begin();
  return R"({"anyOf":[)" + absl::StrJoin(schemas, ",") + "]}";
}

std::string json_content(const std::set<std::string>& schemas) {
  return R"("application/json":{"schema":)" + schema_for_any_of(schemas) + "}";
}

std::string problem_response(const char* description, const std::set<std::string>& schemas) {
  return absl::StrCat(R"({"description":")", description,
                      R"(","content":{"application/problem+json":{"schema":)",
                      schema_for_any_of(schemas), "}}}");
}

// It describes what json_of_state_error() writes.
std::string state_error_schema(const std::set<std::string>& errors) {
  return absl::StrCat(R"({"type":"object","required":["type","title","status","error"],)",
                      R"("properties":{"type":{"type":"string","enum":[")", kStateErrorType,
                      R"("]},"title":{"type":"string"},"status":{"type":"integer"},"error":)",
                      schema_for_any_of(errors), "}}");
}

std::string failure_response() {
  return R"("default":)" +
         problem_response("The request or the cluster has failed.", {kProblemReference});
}

std::string responses_of(const Operation& operation, const char* headers, json::Schemas& schemas) {
  std::set<std::string> contents;
  std::set<std::string> values;
  std::set<std::string> errors;
  for (const Reply& reply : operation.replies) {
    if (reply.value == nullptr) contents.insert(kBytesContent);
    if (reply.value != nullptr) values.insert(schemas.add(reply.value, json::Use::kResponse));
    if (reply.error != nullptr) errors.insert(schemas.add(reply.error, json::Use::kResponse));
  }
  if (!values.empty()) contents.insert(json_content(values));
  std::string text = absl::StrCat(R"({"200":{"description":"The result.",)", headers,
                                  R"("content":{)", absl::StrJoin(contents, ","), "}},");
  if (!errors.empty()) {
    text += R"("4XX":)" +
            problem_response("With `error`, the state's own result. Otherwise a failed request.",
                             {state_error_schema(errors), kProblemReference}) +
            ",";
  }
  return text + failure_response() + "}";
}

// A kJsonName may have any characters.
std::string as_path_segment(const std::string& name) {
  std::string segment;
  for (const char each : name) {
    const auto byte = static_cast<unsigned char>(each);
    const bool is_plain = absl::ascii_isalnum(byte) || each == '_' || each == '-';
    segment += is_plain ? std::string(1, each) : std::format("%{:02X}", byte);
  }
  return segment;
}

}  // namespace

std::string openapi_of(const Codec& codec, bool is_group) {
  json::Schemas schemas;
  std::vector<std::string> paths;
  const auto add_path = [&](const std::string& route, const char* method, const char* parameters,
                            const std::string& rest) {
    std::string id = route;
    std::ranges::replace(id, '/', '_');
    paths.push_back(absl::StrCat(is_group ? R"("/groups/{group}/)" : R"("/)", route, R"(":{")",
                                 method, R"(":{"operationId":")", id, R"(","parameters":[)",
                                 is_group ? absl::StrCat(kGroupParameter, ",") : "", parameters,
                                 ",", kTimeoutParameter, "],", rest, "}}"));
  };
  const auto add_post = [&](const Operation& operation, const std::string& route,
                            const char* parameters, const char* headers) {
    const std::string body =
        operation.request != nullptr
            ? json_content({schemas.add(operation.request, json::Use::kRequest)})
            : kBytesContent;
    add_path(operation.kind.empty() ? route : route + "/" + as_path_segment(operation.kind), "post",
             parameters,
             absl::StrCat(R"("requestBody":{"required":true,"content":{)", body,
                          R"(}},"responses":)", responses_of(operation, headers, schemas)));
  };
  for (const Operation& each : codec.appends) add_post(each, "append", kKeyParameter, "");
  for (const Operation& each : codec.queries)
    add_post(each, "query", kStaleParameter, kPositionHeader);
  add_path("feed", "get", kFeedParameters,
           absl::StrCat(R"("responses":{"200":{"description":"An event for each entry, if the )",
                        R"(node has a feed.","content":{"text/event-stream":{"schema":)",
                        json::kTextSchema, "}}},", failure_response(), "}"));

  std::string components = schemas.components();
  components.insert(1, absl::StrCat(kProblemComponent, components == "{}" ? "" : ","));
  return absl::StrCat(R"({"openapi":"3.1.0","info":{"title":)", json_string(codec.title),
                      R"(,"version":")", codec.version, R"("},"paths":{)",
                      absl::StrJoin(paths, ","),
                      R"(},"security":[{},{"password":[]},{"certificate":[]}],"components":{)",
                      R"("securitySchemes":{"password":{"type":"http","scheme":"basic"},)",
                      R"("certificate":{"type":"mutualTLS"}},"schemas":)", components, "}}");
}

}  // namespace synod::http_detail
