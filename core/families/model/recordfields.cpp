// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/recordfields.h"

#include "base/text/letters.h"
#include "families/model/tokenshape.h"
#include "locks/names/namevocabulary.h"
#include "locks/names/wordset.h"

#include <QByteArray>

namespace lockscope {

namespace {

/// Whether `letters` consists of qualifiers and, unless `hasStart`, one word for the start.
bool spellsHoldStart(QByteArrayView letters, bool hasStart)
{
    if (letters.isEmpty())
        return hasStart;

    const auto continuesWith = [letters](const WordList& words, bool isStarted) {
        return words.any([&](QByteArrayView word) {
            return letters.startsWith(word) && spellsHoldStart(letters.sliced(word.size()), isStarted);
        });
    };
    return continuesWith(wordLists().startFields, true) || continuesWith(wordLists().startQualifiers, hasStart);
}

} // namespace

bool namesHoldStart(QByteArrayView field)
{
    // Some spellings have no word boundaries, so only the letters count.
    QByteArray letters = field.toByteArray().toLower();
    letters.removeIf([](char c) { return !isLetter(c); });
    return letters.size() <= longestNameWord && spellsHoldStart(letters, false);
}

void RecordFields::add(QByteArrayView field)
{
    ++count;
    hasId = hasId || field.compare("id", Qt::CaseInsensitive) == 0;
    hasName = hasName || field.compare("name", Qt::CaseInsensitive) == 0;
    const WordLists& lists = wordLists();
    WordBuffer buffer {};
    bool wasLock = false;
    for (qsizetype end = 1; end <= field.size(); ++end) {
        if (!isLetter(field[end - 1]) || !isWordBoundary(field, end))
            continue;
        const std::string_view word = wordEndingAt(field, end, buffer);
        namesHolder = namesHolder || lists.holderFields.contains(word) || (wasLock && (word == "by" || word == "id"));
        namesLock = namesLock || lists.lockFields.contains(word)
            || (wasLock && (word == "by" || word == "id" || word == "owner" || word == "token"));
        isEnvelope = isEnvelope && lists.envelopeFields.contains(word);
        namesContext = namesContext || lists.contextFields.contains(word);
        namesOtherData = namesOtherData || lists.otherFields.contains(word);
        wasLock = word == "lock" || word == "locked" || word == "held";
    }
}

RecordFields recordFieldsOf(QByteArrayView record)
{
    RecordFields fields;
    const bool isPhp = record.startsWith("a:") || record.startsWith("O:");
    for (qsizetype at = 0; at < record.size(); ++at) {
        const char quote = record[at];
        if (quote != '"' && quote != '\'')
            continue;
        const qsizetype start = ++at;
        while (at < record.size() && record[at] != quote)
            at += record[at] == '\\' ? 2 : 1;
        if (at >= record.size())
            break;
        // PHP writes names and values alike, so both count.
        const QByteArrayView rest = record.sliced(at + 1).trimmed();
        const QByteArrayView text = record.sliced(start, at - start);
        if (isPhp || rest.startsWith(':') || rest.startsWith("=>"))
            fields.add(text);
        else
            fields.hasToken = fields.hasToken || (text.size() >= 16 && tokenShape(text) != TokenShape::None);
        const bool isUnlocked
            = text == QByteArrayView("locked") && (rest.startsWith(":false") || rest.startsWith(": false"));
        fields.namesOtherData = fields.namesOtherData || isUnlocked;
    }
    return fields;
}

} // namespace lockscope
