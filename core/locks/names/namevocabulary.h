// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QFlags>

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

// The words that recognition uses. resources/families/words.conf contains and explains each topic and list. It is read
// once, at first use; everything here is immutable afterwards and thread-safe.

namespace lockscope {

/// What a word in a key name refers to.
enum class WordTopic : quint32 {
    Secret = 1U << 0,
    Marker = 1U << 1,
    Measure = 1U << 2,
    Data = 1U << 3,
    Lockable = 1U << 4,
    Work = 1U << 5,
    Activity = 1U << 6,
    Exclusion = 1U << 7,
    Schedule = 1U << 8,
    Job = 1U << 9,
    Operation = 1U << 10,
    Outcome = 1U << 11,
    Permits = 1U << 12,
    Presence = 1U << 13,
    Address = 1U << 14,
    OtherLock = 1U << 15,
    Subject = 1U << 16,
    SignIn = 1U << 17,
    Description = 1U << 18,
    Listing = 1U << 19,
    Moment = 1U << 20,
};
using WordTopics = QFlags<WordTopic>;

/// The topics of a lower-case word; none for most words. One table lookup, because a scan asks for every key name.
[[nodiscard]] WordTopics topicsOfWord(std::string_view word);

/// A short list of words, which it does not own. The first byte and the length rule out most lookups without a search.
class WordList {
public:
    void add(QByteArrayView word);
    /// Ignores the case of ASCII letters.
    [[nodiscard]] bool contains(QByteArrayView word) const
    {
        return !word.isEmpty() && (m_lengths[slotOf(word)] & bitOf(word)) != 0 && search(word);
    }
    template <class Test> [[nodiscard]] bool any(Test test) const { return std::ranges::any_of(m_words, test); }
    [[nodiscard]] const std::vector<QByteArrayView>& words() const { return m_words; }

private:
    static constexpr size_t slotCount = 32; // both cases of a letter share a slot
    static size_t slotOf(QByteArrayView word) { return uchar(word.front()) % slotCount; }
    static quint32 bitOf(QByteArrayView word) { return 1U << std::min<qsizetype>(word.size(), 31); }
    [[nodiscard]] bool search(QByteArrayView word) const;

    std::vector<QByteArrayView> m_words;
    std::array<quint32, slotCount> m_lengths {};
};

struct WordLists {
    WordList cacheTags;
    WordList lockCompounds;
    WordList lockDerivatives;
    WordList lockAbbreviations;
    WordList otherLockEndings;
    WordList otherLockBeginnings;
    WordList foreignWords;
    WordList foreignParts;
    WordList leaderParts;
    WordList auxiliaryPrefixes;
    WordList auxiliaryParts;
    WordList auxiliarySuffixes;
    WordList holderFields;
    WordList lockFields;
    WordList contextFields;
    WordList startFields;
    WordList startQualifiers;
    WordList otherFields;
    WordList envelopeFields;
    WordList offValues;
    WordList markValues;
    WordList stateValues;
    WordList inUseValues;
    WordList busyValues;
    WordList modeValues;
    WordList lockClasses;
    WordList workerParts;
};
[[nodiscard]] const WordLists& wordLists();

} // namespace lockscope
