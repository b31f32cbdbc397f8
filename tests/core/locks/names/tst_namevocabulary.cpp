// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/namevocabulary.h"

#include "base/config/confreader.h"
#include "locks/names/leadername.h"
#include "locks/names/namewords.h"
#include "locks/names/wordset.h"
#include "support/testsupport.h"

#include <QResource>

using namespace lockscope;

class NameVocabularyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyWordOfTheFileIsRead();
    void listsMatchWholeWordsInAnyCase();
    void leadersAreNamedByWholeWords();
    void theQuickTestsMissNoWord();
};

// Both functions skip most of a name by a few bytes of each word.
void NameVocabularyTest::theQuickTestsMissNoWord()
{
    const auto namesWith = [](const QByteArray& word) {
        const QByteArray capitalized = word.first(1).toUpper() + word.sliced(1);
        return QByteArrayList { word, word.toUpper(), word + ":9f3e", "9f3e:" + word, "giraffe" + capitalized,
            QByteArray(40, 'x') + capitalized };
    };

    const WordLists& all = wordLists();
    for (const WordList* list : { &all.foreignWords, &all.foreignParts, &all.lockAbbreviations }) {
        for (const QByteArrayView word : list->words()) {
            QVERIFY2(word.size() >= 3, word.toByteArray().constData());
            for (const QByteArrayList names = namesWith(word.toByteArray()); const QByteArray& name : names)
                QVERIFY2(lockWordIn(name) != LockWord::None, name.constData());
        }
    }

    for (const char* word : { "sem", "busy", "scheduler" }) {
        for (const QByteArrayList names = namesWith(word); const QByteArray& name : names)
            QVERIFY2(nameSuggestsWork(name), name.constData());
    }
}

void NameVocabularyTest::leadersAreNamedByWholeWords()
{
    for (const char* key : { "leader", "cron:leader:7", "cronLeader", "LEADER_KEY", "leaderelection", "leaderlock",
             "app/election/2", "redbeat::lock", "jobSchedulerLock", "leadership" })
        QVERIFY2(isLeaderName(key), key);
    for (const char* key : { "", "lock", "lock:leaderboard:rebuild", "lock:seat-selection:42", "LeaderBoardLock",
             "leader_board:7", "cheerleader:3", "lock:rescheduler", "ELECTIONEERING" })
        QVERIFY2(!isLeaderName(key), key);
}

// The program skips a list whose name it does not know, so only this test finds a misspelled one.
void NameVocabularyTest::everyWordOfTheFileIsRead()
{
    const WordLists& all = wordLists();
    const std::array lists { &all.cacheTags, &all.lockCompounds, &all.lockDerivatives, &all.lockAbbreviations,
        &all.otherLockEndings, &all.otherLockBeginnings, &all.foreignWords, &all.foreignParts, &all.leaderParts,
        &all.auxiliaryPrefixes, &all.auxiliaryParts, &all.auxiliarySuffixes, &all.holderFields, &all.lockFields,
        &all.contextFields, &all.startFields, &all.startQualifiers, &all.otherFields, &all.envelopeFields,
        &all.offValues, &all.markValues, &all.stateValues, &all.inUseValues, &all.busyValues, &all.modeValues,
        &all.lockClasses, &all.workerParts };
    qsizetype unaccounted = 0;
    for (const WordList* list : lists) {
        QVERIFY(!list->words().empty());
        unaccounted += std::ssize(list->words());
    }
    const QByteArray text = QResource(QStringLiteral(":/families/words.conf")).uncompressedData();
    bool isTopic = false;
    QHash<QByteArray, WordTopics> sharedTopics; // of all words in a list
    for (const auto& line : readConfLines(text)) {
        QVERIFY2(line.kind != ConfLineKind::Malformed, line.text.toByteArray().constData());
        if (line.kind == ConfLineKind::Header)
            isTopic = line.text == QByteArrayView("[name-topics]");
        if (line.kind != ConfLineKind::Entry)
            continue;
        const QByteArrayList words = line.value.toByteArray().simplified().split(' ');
        if (!isTopic) {
            unaccounted -= words.size();
            continue;
        }
        const QByteArray name = line.key.toByteArray();
        for (const QByteArray& word : words) {
            QVERIFY2(word.size() <= longestNameWord && std::ranges::all_of(word, isSmall), word.constData());
            sharedTopics[name] = sharedTopics.value(name, ~WordTopics()) & topicsOfWord(word.toStdString());
            QVERIFY2(sharedTopics[name], word.constData());
        }
    }
    QCOMPARE(unaccounted, 0);
    QCOMPARE(sharedTopics.value("other-lock"), WordTopics(WordTopic::OtherLock));
    QVERIFY(!topicsOfWord("giraffe"));
}

void NameVocabularyTest::listsMatchWholeWordsInAnyCase()
{
    const QByteArray longWord(40, 'a');
    WordList list;
    list.add("free");
    list.add("0");
    list.add(longWord);
    for (const char* word : { "free", "FREE", "0", longWord.constData() })
        QVERIFY2(list.contains(word), word);
    for (const char* word : { "", "fre", "freed", "fret", "p", "\xe6ree" })
        QVERIFY2(!list.contains(word), word);
    QVERIFY(!list.contains(longWord.chopped(1)));
}

QTEST_GUILESS_MAIN(NameVocabularyTest)
#include "tst_namevocabulary.moc"
