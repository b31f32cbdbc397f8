// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/namevocabulary.h"

#include "base/config/confreader.h"

#include <QResource>

namespace lockscope {

namespace {

constexpr auto topicsByName = std::to_array<std::pair<QByteArrayView, WordTopic>>({
    { "secret", WordTopic::Secret },
    { "marker", WordTopic::Marker },
    { "measure", WordTopic::Measure },
    { "data", WordTopic::Data },
    { "lockable", WordTopic::Lockable },
    { "work", WordTopic::Work },
    { "activity", WordTopic::Activity },
    { "exclusion", WordTopic::Exclusion },
    { "schedule", WordTopic::Schedule },
    { "job", WordTopic::Job },
    { "operation", WordTopic::Operation },
    { "outcome", WordTopic::Outcome },
    { "permits", WordTopic::Permits },
    { "presence", WordTopic::Presence },
    { "address", WordTopic::Address },
    { "other-lock", WordTopic::OtherLock },
    { "subject", WordTopic::Subject },
    { "sign-in", WordTopic::SignIn },
    { "description", WordTopic::Description },
    { "listing", WordTopic::Listing },
    { "moment", WordTopic::Moment },
});

constexpr auto wordListsByName = std::to_array<std::pair<QByteArrayView, WordList WordLists::*>>({
    { "cache-tags", &WordLists::cacheTags },
    { "lock-compounds", &WordLists::lockCompounds },
    { "lock-derivatives", &WordLists::lockDerivatives },
    { "lock-abbreviations", &WordLists::lockAbbreviations },
    { "other-lock-endings", &WordLists::otherLockEndings },
    { "other-lock-beginnings", &WordLists::otherLockBeginnings },
    { "foreign-words", &WordLists::foreignWords },
    { "foreign-parts", &WordLists::foreignParts },
    { "leader-parts", &WordLists::leaderParts },
    { "auxiliary-prefixes", &WordLists::auxiliaryPrefixes },
    { "auxiliary-parts", &WordLists::auxiliaryParts },
    { "auxiliary-suffixes", &WordLists::auxiliarySuffixes },
    { "holder-fields", &WordLists::holderFields },
    { "lock-fields", &WordLists::lockFields },
    { "context-fields", &WordLists::contextFields },
    { "start-fields", &WordLists::startFields },
    { "start-qualifiers", &WordLists::startQualifiers },
    { "other-fields", &WordLists::otherFields },
    { "envelope-fields", &WordLists::envelopeFields },
    { "off-values", &WordLists::offValues },
    { "mark-values", &WordLists::markValues },
    { "state-values", &WordLists::stateValues },
    { "in-use-values", &WordLists::inUseValues },
    { "busy-values", &WordLists::busyValues },
    { "mode-values", &WordLists::modeValues },
    { "lock-classes", &WordLists::lockClasses },
    { "worker-parts", &WordLists::workerParts },
});

/// The topics are in a hash table with linear probing that is less than a third full.
class Vocabulary {
public:
    Vocabulary()
        : m_text(QResource(QStringLiteral(":/families/words.conf")).uncompressedData())
    {
        for (const ConfLine<QByteArrayView>& line : readConfLines(m_text)) {
            if (line.kind == ConfLineKind::Entry)
                addWords(line.key, line.value);
        }
    }
    [[nodiscard]] quint32 topicsOf(std::string_view word) const { return m_entries[indexOf(word)].topics; }
    [[nodiscard]] const WordLists& lists() const { return m_lists; }

private:
    struct Entry {
        std::string_view word {};
        quint32 topics = 0;
    };
    static constexpr size_t capacity = 4096;

    void addWords(QByteArrayView name, QByteArrayView words)
    {
        const auto isNamed = [name](const auto& row) { return row.first == name; };
        const auto topic = std::ranges::find_if(topicsByName, isNamed);
        const auto list = std::ranges::find_if(wordListsByName, isNamed);
        while (!words.isEmpty()) {
            const QByteArrayView word(words.begin(), std::ranges::find(words, ' '));
            words = words.sliced(word.size()).trimmed();
            if (topic != topicsByName.end()) {
                const std::string_view text(word.data(), size_t(word.size()));
                Entry& entry = m_entries[indexOf(text)];
                entry = { text, entry.topics | quint32(topic->second) };
            } else if (list != wordListsByName.end()) {
                (m_lists.*list->second).add(word);
            }
        }
    }

    /// The entry of the word, or the empty entry where it would go.
    [[nodiscard]] size_t indexOf(std::string_view word) const
    {
        size_t index = 0;
        for (const char c : word)
            index = (index * 131 + size_t(c)) % capacity;
        while (m_entries[index].topics != 0 && m_entries[index].word != word)
            index = (index + 1) % capacity;
        return index;
    }

    const QByteArray m_text; ///< all words point into it
    std::array<Entry, capacity> m_entries {};
    WordLists m_lists;
};

const Vocabulary& vocabulary()
{
    // Never destroyed, because worker threads may still classify keys while the process exits.
    static const Vocabulary* const instance = new Vocabulary;
    return *instance;
}

} // namespace

void WordList::add(QByteArrayView word)
{
    m_words.push_back(word);
    m_lengths[slotOf(word)] |= bitOf(word);
}

bool WordList::search(QByteArrayView word) const
{
    return any([word](QByteArrayView known) {
        return known.size() == word.size() && known.compare(word, Qt::CaseInsensitive) == 0;
    });
}

WordTopics topicsOfWord(std::string_view word) { return WordTopics::fromInt(vocabulary().topicsOf(word)); }

const WordLists& wordLists() { return vocabulary().lists(); }

} // namespace lockscope
