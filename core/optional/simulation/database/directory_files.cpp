#include "simulation/database/directory_files.hpp"

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>

namespace synod::simulation {
namespace {

namespace fs = std::filesystem;

void require_files(bool work) {
  SYNOD_CHECK(work,
              "check() needs a temporary directory with space for the databases: set TMPDIR.");
}

class DirectoryFiles final : public DatabaseFiles {
 public:
  explicit DirectoryFiles(DatabaseIn database_in) : database_in_(std::move(database_in)) {
    std::error_code error;
    const fs::path parent = fs::temp_directory_path(error);
    require_files(!error);
    std::uint64_t number = reinterpret_cast<std::uintptr_t>(this);
    do {
      number = mix(number + 1);
      directory_ = parent / ("synod-check-" + std::to_string(number));
    } while (!fs::create_directory(directory_, error) && !error);
    if (!error) fs::permissions(directory_, fs::perms::owner_all, error);
    require_files(!error);
  }
  ~DirectoryFiles() override {
    std::error_code ignored;
    fs::remove_all(directory_, ignored);
  }
  DirectoryFiles(const DirectoryFiles&) = delete;
  DirectoryFiles& operator=(const DirectoryFiles&) = delete;

  std::unique_ptr<Database> connect() override {
    std::unique_ptr<Database> database = database_in_(directory_.string());
    SYNOD_CHECK(database != nullptr, "CheckOptions::database must return a database.");
    return database;
  }

  // A database may have threads that change its files. Two equal copies show one moment.
  [[nodiscard]] DatabaseImage copy() const override {
    constexpr int kAttemptsMax = 1000;
    std::optional<Image> last;
    std::optional<Image> next = read();
    for (int attempt = 0; attempt < kAttemptsMax && (!next || next != last); ++attempt) {
      last = std::exchange(next, read());
    }
    const bool is_at_rest = next.has_value() && next == last;
    SYNOD_CHECK(is_at_rest, "The files of the database do not come to rest.");
    return std::make_shared<const Image>(*std::move(next));
  }

  void become(const DatabaseImage& image) override {
    std::error_code error;
    for (const auto& [path, size] : list().value_or(Sizes())) {
      fs::remove_all(directory_ / path, error);
      require_files(!error);
    }
    if (image == nullptr) return;
    for (const auto& [path, content] : *static_cast<const Image*>(image.get())) {
      const bool is_written =
          content.has_value()
              ? (std::ofstream(directory_ / path, std::ios::binary) << *content).flush().good()
              : fs::create_directory(directory_ / path, error);
      require_files(is_written);
    }
  }

 private:
  // By relative path, so a directory comes before its files. It has no size and no content.
  using Sizes = std::map<fs::path, std::optional<std::uintmax_t>>;
  using Image = std::map<fs::path, std::optional<std::string>>;

  // Both are empty if a file went away meanwhile.
  [[nodiscard]] std::optional<Sizes> list() const {
    Sizes sizes;
    std::error_code error;
    fs::recursive_directory_iterator each(directory_, error);
    for (; !error && each != fs::recursive_directory_iterator(); each.increment(error)) {
      auto& size = sizes[each->path().lexically_relative(directory_)];
      if (!each->is_directory(error)) size = each->file_size(error);
      if (error) break;
    }
    return error ? std::nullopt : std::optional(std::move(sizes));
  }
  [[nodiscard]] std::optional<Image> read() const {
    const std::optional<Sizes> sizes = list();
    if (!sizes.has_value()) return std::nullopt;
    Image image;
    for (const auto& [path, size] : *sizes) {
      std::optional<std::string>& content = image[path];
      if (!size.has_value()) continue;
      std::ifstream file(directory_ / path, std::ios::binary);
      if (!file.read(content.emplace(*size, '\0').data(), static_cast<std::streamsize>(*size)))
        return std::nullopt;
    }
    return image;
  }

  DatabaseIn database_in_;
  fs::path directory_;
};

}  // namespace

std::unique_ptr<DatabaseFiles> make_directory_files(DatabaseIn database_in) {
  return std::make_unique<DirectoryFiles>(std::move(database_in));
}

}  // namespace synod::simulation
