// File: sql.hpp
//
// Statements, parameters and typed columns for synod/sqlite.hpp: docs/how-to/databases.md.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/bytes.hpp>

struct sqlite3;
struct sqlite3_stmt;

namespace synod {
namespace detail {

class SqlConnection;

template <class... Columns>
struct SqlTuple {
  using Type = std::tuple<Columns...>;
};
template <class Column>
struct SqlTuple<Column> {
  using Type = Column;
};

}  // namespace detail

// A statement failed. The state may catch this: if the error was one of this machine, the node
// learns it from trouble(), and discards the outcome.
class SqlError : public std::runtime_error {
 public:
  SqlError(int code, const std::string& message) : std::runtime_error(message), code_(code) {}
  // SQLite's extended result code. SQLITE_AUTH means that Synod refused the statement, and
  // SQLITE_INTERRUPT that it exceeded its budget.
  [[nodiscard]] int code() const { return code_; }
  // Whether the statement violated a constraint, or a trigger raised an error.
  [[nodiscard]] bool is_constraint() const;

 private:
  int code_;
};

// A value of any of SQLite's types. The first one is NULL.
using SqlValue = std::variant<std::monostate, std::int64_t, double, std::string, Bytes>;

// The value of a `?`: a number, a text, bytes, a SqlValue, an optional one or std::nullopt.
// It refers to texts and bytes without copying them.
class SqlParameter {
 public:
  // Like SqlValue.
  using Value = std::variant<std::monostate, std::int64_t, double, std::string_view,
                             std::span<const std::byte>>;

  template <class T>
  explicit SqlParameter(const T& value) {
    set(value);
  }
  // What to bind.
  [[nodiscard]] const Value& value() const { return value_; }

 private:
  template <class T>
  void set(const std::optional<T>& value) {
    if (value.has_value()) set(*value);
  }
  template <class T>
  void set(const T& value) {
    if constexpr (std::unsigned_integral<T>) {
      set_unsigned(value);
    } else if constexpr (std::same_as<T, SqlValue>) {
      std::visit([this](const auto& each) { this->set(each); }, value);
    } else if constexpr (!std::same_as<T, std::nullopt_t>) {
      value_ = value;
    }
  }
  void set_unsigned(std::uint64_t value);

  Value value_;
};

// The current row of a statement.
class SqlRow {
 public:
  explicit SqlRow(sqlite3_stmt* statement) : statement_(statement) {}

  // The number of columns.
  [[nodiscard]] int size() const;
  // The name of a column, counted from 0.
  [[nodiscard]] std::string name(int column) const;
  // A column, counted from 0, as an integer type, double, std::string, Bytes, SqlValue, or an
  // optional one for NULL. Throws SqlError if the value has another type, or does not fit.
  template <class T>
  [[nodiscard]] T get(int column) const {
    T value{};
    read(column, value);
    return value;
  }
  // All columns: a tuple, or the value itself if there is one.
  template <class... Columns>
  [[nodiscard]] detail::SqlTuple<Columns...>::Type as() const {
    expect_size(sizeof...(Columns));
    return [this]<int... kColumns>(std::integer_sequence<int, kColumns...>) {
      return typename detail::SqlTuple<Columns...>::Type{this->get<Columns>(kColumns)...};
    }(std::make_integer_sequence<int, sizeof...(Columns)>());
  }

 private:
  template <class T>
  void read(int column, std::optional<T>& value) const {
    if (!is_null(column)) read(column, value.emplace());
  }
  template <std::integral T>
  void read(int column, T& value) const {
    const std::int64_t number = integer(column);
    value = static_cast<T>(number);
    if (static_cast<std::int64_t>(value) != number || (std::unsigned_integral<T> && number < 0)) {
      mismatch(column, "does not fit its type");
    }
  }
  void read(int column, double& value) const;
  void read(int column, std::string& value) const;
  void read(int column, Bytes& value) const;
  void read(int column, SqlValue& value) const;
  [[nodiscard]] std::int64_t integer(int column) const;
  [[nodiscard]] bool is_null(int column) const;
  [[nodiscard]] int type_of(int column) const;
  void expect_size(int columns) const;
  [[noreturn]] void mismatch(int column, const char* what) const;

  sqlite3_stmt* statement_;
};

// What a database and its views share. Each call runs one statement, which stays prepared for the
// next call with the same text. All throw SqlError. In place of all parameters, each takes one
// vector or span of SqlValue.
class SqlQueries {
 public:
  virtual ~SqlQueries() = default;

  // All rows: query<std::string, int>("SELECT name, age FROM people WHERE age > ?", 17).
  template <class... Columns, class... Parameters>
  [[nodiscard]] auto query(std::string_view sql, const Parameters&... parameters) {
    std::vector<typename detail::SqlTuple<Columns...>::Type> rows;
    const auto add = [&](const SqlRow& row) {
      rows.push_back(row.as<Columns...>());
      return true;
    };
    run_with(add, sql, parameters...);
    return rows;
  }
  // The first row, as an optional.
  template <class... Columns, class... Parameters>
  [[nodiscard]] auto first(std::string_view sql, const Parameters&... parameters) {
    std::optional<typename detail::SqlTuple<Columns...>::Type> found;
    const auto keep = [&](const SqlRow& row) {
      found.emplace(row.as<Columns...>());
      return false;
    };
    run_with(keep, sql, parameters...);
    return found;
  }
  // Passes one row at a time, until `visit` returns false. It may run other statements.
  template <class... Parameters>
  void scan(absl::FunctionRef<bool(const SqlRow&)> visit, std::string_view sql,
            const Parameters&... parameters) {
    run_with(visit, sql, parameters...);
  }

  // For code that uses SQLite's own functions. Pass each result code to check(). Keep neither the
  // handle nor a statement beyond the node's call, and do not replace the hooks or the authorizer.
  [[nodiscard]] sqlite3* handle();
  // Returns SQLITE_OK, SQLITE_ROW and SQLITE_DONE. Treats other codes like those of query().
  int check(int code);

 protected:
  // Returns the number of rows that the statement itself changed.
  std::int64_t run(std::string_view sql, std::initializer_list<SqlParameter> parameters,
                   absl::FunctionRef<bool(const SqlRow&)> visit);
  // The same, for the parameters of a public call.
  template <class... Parameters>
  std::int64_t run_with(absl::FunctionRef<bool(const SqlRow&)> visit, std::string_view sql,
                        const Parameters&... parameters) {
    if constexpr (sizeof...(Parameters) == 1 &&
                  (std::convertible_to<const Parameters&, std::span<const SqlValue>> && ...)) {
      return run_list(sql, parameters..., visit);
    } else {
      return run(sql, {SqlParameter(parameters)...}, visit);
    }
  }

 private:
  std::int64_t run_list(std::string_view sql, std::span<const SqlValue> parameters,
                        absl::FunctionRef<bool(const SqlRow&)> visit);
  [[nodiscard]] virtual detail::SqlConnection& connection() const = 0;
};

}  // namespace synod
