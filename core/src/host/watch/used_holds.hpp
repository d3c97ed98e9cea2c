// The holds that the nodes of this process have used up at their starts.
#pragma once

#include <memory>
#include <string>

#include "host/watch/note_writer.hpp"

// A hold lasts for one start. But if the process ends because of another node's entry, nobody has
// corrected anything, and two such nodes would end it in turn for ever. So each death and each hang
// renews all holds. Any thread may call these functions.
namespace synod::watch::used_holds {

// `note` is the content that renews it. The hold ends with its writer, too.
void add(const std::shared_ptr<NoteWriter>& writer, std::string note);
void remove(const NoteWriter& writer);
// Renews the hold of a node that has stopped, before this process starts it again. It blocks.
void renew_at(const std::string& path);
void renew_all();
// The same, for a signal handler.
void renew_all_before_death();

}  // namespace synod::watch::used_holds
