// The texts of page.html and page.js.
#pragma once

namespace synod::monitor_detail {

extern const char* const kPageHtml;
extern const char* const kPageScript;

}  // namespace synod::monitor_detail
