// A plugin for clang-tidy 16 that keeps its checks out of the system's headers. What they find
// there is never shown, but the search takes most of the time.
#include <clang/AST/ASTConsumer.h>
#include <clang/AST/ASTContext.h>
#include <clang/AST/DeclCXX.h>
#include <clang/Frontend/FrontendPluginRegistry.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

namespace {

using Classes = std::vector<const clang::CXXRecordDecl*>;

// Adds the classes that `declaration` declares at namespace scope.
void add_classes(const clang::Decl* declaration, Classes& classes) {
  if (const auto* found = llvm::dyn_cast<clang::CXXRecordDecl>(declaration)) {
    classes.push_back(found);
  } else if (llvm::isa<clang::NamespaceDecl, clang::LinkageSpecDecl>(declaration)) {
    for (const auto* inner : llvm::cast<clang::DeclContext>(declaration)->decls()) {
      add_classes(inner, classes);
    }
  }
}

bool is_own(const clang::Decl* declaration) {
  const auto place = declaration->getLocation();
  return place.isInvalid() ||
         !declaration->getASTContext().getSourceManager().isInSystemHeader(place);
}

// The names of the project's classes that are declared, but neither defined nor used.
std::set<llvm::StringRef> stray_names(const clang::TranslationUnitDecl& unit) {
  Classes classes;
  for (const auto* declaration : unit.noload_decls()) {
    if (is_own(declaration)) add_classes(declaration, classes);
  }
  std::set<llvm::StringRef> names;
  for (const auto* each : classes) {
    if (!each->hasDefinition() && !each->isReferenced()) names.insert(each->getName());
  }
  return names;
}

// bugprone-forward-declaration-namespace looks for the namesakes of such classes.
bool has_namesake(const clang::Decl* declaration, const std::set<llvm::StringRef>& names) {
  Classes classes;
  add_classes(declaration, classes);
  return llvm::any_of(classes, [&](const auto* each) { return names.contains(each->getName()); });
}

class Narrowing : public clang::ASTConsumer {
 public:
  void HandleTranslationUnit(clang::ASTContext& context) override {
    const auto& unit = *context.getTranslationUnitDecl();
    const auto names = stray_names(unit);
    std::vector<clang::Decl*> scope;
    // To load the declarations of the precompiled headers is slow, and only namesakes need it.
    for (auto* declaration : names.empty() ? unit.noload_decls() : unit.decls()) {
      if (is_own(declaration) || has_namesake(declaration, names)) scope.push_back(declaration);
    }
    context.setTraversalScope(scope);
  }
};

class OwnCode : public clang::PluginASTAction {
 public:
  std::unique_ptr<clang::ASTConsumer> CreateASTConsumer(clang::CompilerInstance& /*compiler*/,
                                                        llvm::StringRef /*file*/) override {
    return std::make_unique<Narrowing>();
  }
  bool ParseArgs(const clang::CompilerInstance& /*compiler*/,
                 const std::vector<std::string>& /*arguments*/) override {
    return true;
  }
  ActionType getActionType() override { return AddBeforeMainAction; }
};

const clang::FrontendPluginRegistry::Add<OwnCode> kRegistration("own-code", "");

}  // namespace
