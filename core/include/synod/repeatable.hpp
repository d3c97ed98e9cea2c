// File: repeatable.hpp
//
// Marks a decoration that a node may have more than once.
#pragma once

namespace synod {

// A second base class for a decoration that only watches: it sends no messages, and takes no
// commands. A node refuses to start if it has any other decoration twice.
struct Repeatable {};

}  // namespace synod
