// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFlags>

#include <string_view>

namespace lockscope {

/// What a word in a key name refers to. NameSense in namewords.h describes each topic.
enum class WordTopic : quint32 {
    Secret = 1U << 0,
    Measure = 1U << 1,
    Checksum = 1U << 2,
    Work = 1U << 3,
    Activity = 1U << 4,
    Exclusion = 1U << 5,
    Schedule = 1U << 6,
    Job = 1U << 7,
    Data = 1U << 8,
    Presence = 1U << 9,
    Address = 1U << 10,
    OtherLock = 1U << 11,
    Subject = 1U << 12,
    Description = 1U << 13,
    Listing = 1U << 14,
    Permits = 1U << 15,
    Operation = 1U << 16,
    Outcome = 1U << 17,
    Lockable = 1U << 18, ///< a word of Measure, Data or Secret that can also name the locked resource
    SignIn = 1U << 19,
    Property = 1U << 20, ///< as the last word, names what the key stores: `sync_time`
    Marker = 1U << 21, ///< counts as Secret unless the name also indicates work: `blocklist`, but `blocklist_sync`
};
using WordTopics = QFlags<WordTopic>;

/// The topics of a lower-case word; none for most words. One table lookup, because a scan asks for every key name.
[[nodiscard]] WordTopics topicsOfWord(std::string_view word);

} // namespace lockscope
