// SPDX-License-Identifier: GPL-3.0-or-later

// The families file: what it says, what it may not say, and that no text at all can upset its reader.
#include "families/declared/declaredfamily.h"
#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "support/buildpaths.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QDir>
#include <QFile>
#include <QRandomGenerator>
#include <QRegularExpression>

#include <algorithm>

using namespace lockscope;

class TestFamilyFile : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shippedFamiliesAreFaultless();
    void faults_data();
    void faults();
    void asPeopleSaveIt_data();
    void asPeopleSaveIt();
    void whatNobodySeesIsAFault_data();
    void whatNobodySeesIsAFault();
    void whatIsHardlyMeantIsADoubt_data();
    void whatIsHardlyMeantIsADoubt();
    void lookalikesAreReported_data();
    void lookalikesAreReported();
    void listsOfPatternsAreReported();
    void joinedFilesAreRead();
    void expressionsAndProseStayAsTheyAre();
    void everything();
    void templateWorksWhenUncommented();
    void confidences();
    void scriptsConfirmGuesses();
    void names_data();
    void names();
    void templates_data();
    void templates();
    void owners_data();
    void owners();
    void hostileExpressionEnds();
    void ambiguousQuotesInAnOwnerAreReported();
    void idsStay();
    void corpus_data();
    void corpus();
    void mutations();
    void rawAndTypographicQuotesCountInAnOwner();

private:
    static void readAndUse(const QByteArray& text);
};

namespace {

const QString corpusFolder = sourceDir("/tests/fuzz/corpus/familyfile/");

QString faultsOf(const QByteArray& text)
{
    QStringList texts;
    for (const FamilyFileFault& fault : parseFamilyFile(text, QStringLiteral("f")).faults)
        texts += faultText(fault, QStringLiteral("f"));
    return texts.join(QLatin1Char('\n'));
}

} // namespace

void TestFamilyFile::shippedFamiliesAreFaultless()
{
    QFile file(QStringLiteral(":/families/shipped.conf"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const FamilyFileContents shipped = parseShippedFamilies(file.readAll(), true);
    for (const FamilyFileFault& fault : shipped.faults)
        QFAIL(qPrintable(faultText(fault, QStringLiteral("shipped.conf"))));
    QVERIFY(!shipped.families.empty());
    // The operator's own takes the place of one that is shipped.
    const FamilyFileContents own = parseFamilyFile("[family arq]\nkey = arq:mine:*\n", QStringLiteral("families.conf"));
    QVERIFY(own.faults.isEmpty());
    const auto registry = FamilyRegistry::builtIn().withDeclared(own.families, own.owners);
    VERIFY_RESULT(registry);
    const FamilyId arq = (*registry)->byName("arq");
    QCOMPARE((*registry)->recognise({ "arq:mine:1", "x", 1000 }).id, arq);
    QVERIFY((*registry)->recognise({ "arq:in-progress:1", "1", 1000 }).id != arq);
    QCOMPARE((*registry)->names().count("arq"), 1);
}

void TestFamilyFile::faults_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("fault");
    const QByteArray good = "[family a]\nkey = a:<n>\n";
    const auto row = [](const char* what, const QByteArray& text, const char* fault) {
        QTest::newRow(what) << text << QString::fromLatin1(fault);
    };
    row("nothing", "", "");
    row("comments", "# a\n; b\n\n   # c\n", "");
    row("the least", good, "");
    row("windows line ends", "[family a]\r\nkey = a:*\r\n", "");
    row("no line end", "[family a]\nkey = a:*", "");
    row("byte order mark", "\xef\xbb\xbf[family a]\nkey = a:*\n", "");
    row("unknown key", good + "tokn = uuid\n", "f:3: unknown key 'tokn' ... 'token' ...");
    row("unknown key unlike any", good + "colour = red\n", "f:3: unknown key 'colour'");
    row("twice", good + "type = hash\ntype = hash\n", "f:4: 'type' ... line 3");
    row("no value", good + "type =\n", "f:3: 'type' has no value");
    row("no key", "[family a]\ntype = string\n", "f:1: ... no 'key'");
    row("outside", "key = a\n", "f:1: ... outside ... [family NAME] ...");
    row("no equals sign", good + "hello\n", "f:3: ... KEY = VALUE ... [SECTION] ...");
    row("bad section", "[familie a]\nkey = a\n", "f:1: ... [family NAME] ... [owner NAME] ... 40 ...");
    row("open section", "[family a\nkey = a\n", "f:1: ... [family NAME] ... [owner NAME] ... 40 ...");
    row("same name", good + "\n" + good, "f:4: ... 'a' ... line 1");
    row("built-in name", "[family redisson]\nkey = a:*\n", "f:1: 'redisson' ... built-in ...");
    row("name of a shipped one", "[family redsync]\nkey = a:*\n", "");
    row("type", good + "type = stream\n", "f:3: 'type' ... string, hash, set, zset, list");
    row("mode", good + "mode = shared\n", "f:3: 'mode' ... exclusive, read, write, semaphore");
    row("any key", "[family a]\nkey = *\n", "f:2: ... every key ...\nf:2: ... no 'key'");
    row("any key with a token", "[family a]\nkey = *\ntoken = hex32\n", "");
    row("placeholder twice", "[family a]\nkey = <n>:<n>\n", "f:2: ... <n> ... twice");
    row("placeholder open", "[family a]\nkey = a:<n\n", "f:2: '<' ... <name> ... \\< ...");
    row("placeholder key", "[family a]\nkey = a:<key>\n", "f:2: <key> ... reserved ...");
    row("set open", "[family a]\nkey = a:[bc\n", "f:2: '[' ... ']' ... \\[ ...");
    row("escape", "[family a]\nkey = a:\\xq0\n", "f:2: \\x ... hexadecimal ...");
    row("unknown placeholder", good + "queue = q:<m>\n", "f:3: ... <m> ... <key> ...");
    row("before the key", "[family a]\nqueue = q:<n>\nkey = a:<n>\n", "");
    row("not in every pattern", "[family a]\nkey = a:<n>\nkey = b:<m>\nqueue = q:<n>\n", "f:4: ... <n> ... <key> ...");
    row("the lock itself", good + "auxiliary = <key>\n", "f:3: ... own key ...");
    row("holder of a string", good + "holder = members\n",
        "f:3: 'holder' ... only with holder = value (type = string)");
    row("holder of a set", good + "type = set\nholder = value\n",
        "f:4: 'holder' ... only with holder = members (type = set, zset)");
    row("which field", good + "type = hash\nholder = field NAME\n", "");
    row("no field", good + "type = hash\nholder = field\n",
        "f:4: 'holder' ... value, field NAME, fields, members, first, last, elements");
    row("deadline of a set", good + "type = set\ndeadline = score-s\n", "f:4: 'deadline' ... only with type = zset");
    row("count of a string", good + "count = value\n",
        "f:3: 'count' ... only with type = hash: count = value (holder = fields), count = field NAME (holder = field "
        "NAME)");
    row("message without channel", good + "message = x\n", "f:3: 'message' ... only with channel");
    row("both queues", good + "queue = q:<n>\nsorted-queue = z:<n>\n", "f:4: 'sorted-queue' ... only with no queue");
    row("confidence", good + "confidence = 2\n", "f:3: 'confidence' ... 0.5 to 1");
    row("confidence nan", good + "confidence = nan\n", "f:3: 'confidence' ... 0.5 to 1");
    row("a guess", good + "confidence = 0.3\n", "f:3: 'confidence' ... 0.5 to 1");
    row("a guess that a script confirms",
        good + "confidence = 0.3\nscript = 5a22d7e8431313862816d4416b5e46dd70fc340d refresh, ours 1.0\n", "");
    row("durations", good + "confidence = 0.9\nconfidence = 0.6 beyond-5m\nconfidence = 0.7 beyond-999999h\n", "");
    row("duration without a unit", good + "confidence = 0.6 beyond-5\n", "f:3: 'beyond-5' ... beyond-10s");
    row("confidence where", good + "confidence = 0.9\nconfidence = 0.6 no-ttl beyond-10s\n", "");
    row("confidence nowhere", good + "confidence = 0.9 at-night\n",
        "f:3: 'at-night' ... no-ttl, no-name, renewed, beyond-10s");
    row("script", good + "script = release\n", "f:3: 'script' ... SHA1 ... VERSION");
    row("length", good + "length = 9-4\n", "f:3: 'length' ... 0 to 1024 ... 16-32");
    row("gentler", good + "gentler = shorten\n", "f:3: 'gentler' ... only with danger");
    row("several keys", good + "several-keys = yes\nchannel = c\n",
        "f:3: 'several-keys' ... only with type = string, without auxiliary, channel and wake-list");
    row("wake ttl", good + "wake-list = w:<n>\nwake-ttl = 0\n", "f:4: 'wake-ttl' ... 1 ... 86400000 ...");
    row("token", good + "token = uid\n",
        "f:3: 'token' ... regular expression ... any, uuid, uuid1, uuid4, uuid4hex, hex, hex32, hex40, hex64, base64, "
        "digits, "
        "letters, alphanumeric, json");
    row("expression", good + "token = /a(/\n", "f:3: ... missing closing parenthesis ... 3");
    row("owner without groups", good + "owner = ^a:\\d+$\n", "f:3: ... named group ... ^(?<host>[^:]+):(?<pid>\\d+)$");
    row("owner section", "[owner x]\nfamilies = plain, nobody\npattern = ^(?<host>.*)$\n",
        "f:3: unknown family 'nobody'");
    row("owner section of a declared family", good + "[owner x]\nfamilies = a\npattern = ^(?<host>.*)$\n", "");
    row("owner section without a pattern", "[owner x]\nfamilies = plain\n", "f:1: ... no 'pattern'");
    row("key of another section", "[owner x]\npattern = (?<pid>.)\nkey = a\n", "f:3: unknown key 'key'");
    row("several", good + "typ = hash\nmode = x\n",
        "f:3: unknown key 'typ' ... 'type' ...\nf:4: 'mode' ... exclusive, read, write, semaphore");
    row("prose that is no text", good + "about = \xff\n", "f:3: ... UTF-8 ... 500 bytes");
}

void TestFamilyFile::faults()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, fault);
    const QString got = faultsOf(text);
    // Where something follows from the first fault, the first is what counts.
    const int last = fault.contains(QLatin1String("no 'key'")) ? 0 : -1;
    // A row gives the location and the facts of each message; "..." stands for the wording between them.
    QStringList facts = fault.section(u'\n', 0, last).split(QRegularExpression(QStringLiteral(R"( \.\.\. ?)")));
    for (QString& fact : facts)
        fact = QRegularExpression::escape(fact);
    const QRegularExpression expected(QRegularExpression::anchoredPattern(facts.join(QStringLiteral(".*"))));
    QVERIFY2(expected.match(got.section(u'\n', 0, last)).hasMatch(), qPrintable(got));
}

// Each declares the same: keys, the channel that waiters listen to, and what goes with the lock.
void TestFamilyFile::asPeopleSaveIt_data()
{
    QTest::addColumn<QByteArray>("text");
    const QByteArray plain = "[family billing]\nkey = billing:<order>:lock\nchannel = billing:<order>:wake\n"
                             "auxiliary = billing:<order>:info\n";
    const auto with
        = [&plain](const QByteArray& old, const QByteArray& now) { return QByteArray(plain).replace(old, now); };
    const QString text = QString::fromUtf8(with("\n", "\r\n"));
    QByteArray utf16("\xFF\xFE");
    for (const QChar c : text)
        utf16 += QByteArray(1, char(c.unicode())) + '\0';
    QTest::newRow("plain") << plain;
    QTest::newRow("comments behind values") << with("lock\n", "lock  # one per order\n")
                                                   .replace("wake", "wake ; who waits listens here")
                                                   .replace("info", "info\t# details");
    QTest::newRow("a comment behind the section") << with("]", "] # ours");
    QTest::newRow("double quotes") << with("billing:<order>:lock", "\"billing:<order>:lock\"");
    QTest::newRow("single quotes and a comment")
        << with("billing:<order>:lock", "'billing:<order>:lock' # one per order");
    QTest::newRow("line ends of old Macs") << with("\n", "\r");
    QTest::newRow("line ends of Windows") << with("\n", "\r\n");
    QTest::newRow("byte-order mark") << "\xEF\xBB\xBF" + plain;
    QTest::newRow("UTF-16") << utf16;
}

void TestFamilyFile::asPeopleSaveIt()
{
    QFETCH(QByteArray, text);
    const FamilyFileContents contents = parseFamilyFile(text, QStringLiteral("f"));
    QCOMPARE(faultsOf(text), QString());
    QVERIFY(contents.doubts.isEmpty());
    QCOMPARE(contents.families.size(), 1);
    const FamilyDeclaration& family = contents.families.front();
    QCOMPARE(family.keyTexts, QList<QByteArray> { "billing:<order>:lock" });
    QList<QByteArray> taken;
    QVERIFY(family.keys.front().matches("billing:42:lock", taken));
    const QList<QByteArray>& names = family.keys.front().placeholders();
    QCOMPARE(family.channel->expand("billing:42:lock", names, taken), QByteArray("billing:42:wake"));
    QCOMPARE(family.auxiliary.front().expand("billing:42:lock", names, taken), QByteArray("billing:42:info"));
}

void TestFamilyFile::whatNobodySeesIsAFault_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QString>("named");
    QTest::newRow("no-break space") << QByteArray("\u00A0billing:*:lock") << QStringLiteral("U+00A0");
    QTest::newRow("zero width space") << QByteArray("billing:*:lock\u200B") << QStringLiteral("U+200B");
    QTest::newRow("Windows-1252") << QByteArray("k\xFC"
                                                "che:*:lock")
                                  << QStringLiteral("0xfc");
}

void TestFamilyFile::whatNobodySeesIsAFault()
{
    QFETCH(QByteArray, value);
    QFETCH(QString, named);
    const QString faults = faultsOf("[family a]\nkey =" + value + '\n');
    QVERIFY2(faults.startsWith(QStringLiteral("f:2: ")) && faults.contains(named), qPrintable(faults));
    // In a comment it does no harm, and Persian is written with a joiner.
    QCOMPARE(
        faultsOf("# " + value + "\n[family a]\nabout = l\u2019\u00E9quipe\u00A0!\nkey = \u0645\u06CC\u200C\u062E:*\n"),
        QString());
}

void TestFamilyFile::whatIsHardlyMeantIsADoubt_data()
{
    QTest::addColumn<QByteArray>("entry");
    QTest::addColumn<bool>("isDoubted");
    QTest::newRow("comma") << QByteArray("key = a:*:lock,") << true;
    QTest::newRow("semicolon") << QByteArray("key = a:*:lock;") << true;
    QTest::newRow("half a pair of quotes") << QByteArray("key = a:*:lock\"") << true;
    QTest::newRow("curly quotes") << QByteArray("key = \u201Ca:*:lock\u201D") << true;
    QTest::newRow("comma of a channel") << QByteArray("key = a:*:lock\nchannel = a,") << true;
    QTest::newRow("regular expression") << QByteArray("key = /^a:.*/") << true;
    QTest::newRow("format string") << QByteArray("key = a:{order_id}:lock") << true;
    QTest::newRow("a quoted format string") << QByteArray("key = \"a:{id}:lock\"") << false;
    QTest::newRow("a placeholder in a hash tag") << QByteArray("key = a:{<id>}:lock") << false;
    QTest::newRow("a comma that is meant") << QByteArray("key = a:*:lock\\,") << false;
    QTest::newRow("a comma inside") << QByteArray("key = a,b:*:lock") << false;
}

void TestFamilyFile::whatIsHardlyMeantIsADoubt()
{
    QFETCH(QByteArray, entry);
    QFETCH(bool, isDoubted);
    const FamilyFileContents contents = parseFamilyFile("[family a]\n" + entry + '\n', QStringLiteral("f"));
    QVERIFY(contents.faults.isEmpty()); // it may be meant: the file is used
    QCOMPARE(contents.families.size(), 1);
    QCOMPARE(contents.doubts.size(), isDoubted ? 1 : 0);
    if (isDoubted)
        QCOMPARE(contents.doubts.first().line, 2 + int(entry.count('\n')));
}

void TestFamilyFile::lookalikesAreReported_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QString>("named");
    QTest::newRow("full-width colon") << QByteArray("billing\uFF1A<order>\uFF1Alock") << QStringLiteral("\uFF1A");
    QTest::newRow("full-width asterisk") << QByteArray("billing:\uFF0A") << QStringLiteral("U+FF0A");
    QTest::newRow("decomposed umlaut") << QByteArray("ku\u0308che:<nr>:lock") << QStringLiteral("U+0308");
    QTest::newRow("decomposed kana") << QByteArray("lock:\u304B\u3099:*") << QStringLiteral("U+3099");
    QTest::newRow("composed umlaut") << QByteArray("k\u00FCche:<nr>:lock") << QString();
    QTest::newRow("Chinese") << QByteArray("\u8BA2\u5355:<nr>:lock") << QString();
    QTest::newRow("Devanagari vowel sign") << QByteArray("\u0915\u093E:*") << QString();
}

void TestFamilyFile::lookalikesAreReported()
{
    QFETCH(QByteArray, key);
    QFETCH(QString, named);
    const FamilyFileContents contents = parseFamilyFile("[family a]\nkey = " + key + '\n', QStringLiteral("f"));
    QVERIFY(contents.faults.isEmpty());
    QCOMPARE(contents.doubts.size(), named.isEmpty() ? 0 : 1);
    for (const FamilyFileFault& doubt : contents.doubts) {
        QCOMPARE(doubt.line, 2);
        QVERIFY2(doubt.message.contains(named), qPrintable(doubt.message));
    }
}

void TestFamilyFile::listsOfPatternsAreReported()
{
    const auto doubtedLine = [](const QByteArray& key) {
        return parseFamilyFile("[group a]\nrole = mutex\nkey = " + key + '\n', QStringLiteral("f"))
            .doubts.value(0)
            .line;
    };
    for (const char* key : { "a:* b:*", "a:*, b:*", "a:*|b:*", "lock:a;lock:b", "lock:{a,b}:*", "\"a:*\", \"b:*\"" })
        QVERIFY2(doubtedLine(key) == 3, key);
    for (const char* key : { "nightly report:*", "lock|orders|*", "{orders}:*", "\"a:1 b:*\"" })
        QVERIFY2(doubtedLine(key) == 0, key);

    for (const char* line : { "key = [\"b:*\"]", "key = b:* // note", "key == b:*", "key => b:*", "key = jobs, reports",
             "ignore = a, b", "channel = <key>:a, <key>:b", "holder = field a, b" }) {
        const QByteArray text = QByteArray("[family a]\nkey = a:*\ntype = hash\n") + line + '\n';
        QVERIFY2(parseFamilyFile(text, QStringLiteral("f")).doubts.value(0).line == 4, line);
    }
}

void TestFamilyFile::joinedFilesAreRead()
{
    const FamilyFileContents contents = parseFamilyFile(
        "\uFEFF[family a]\r\nkey = a:*\r\n\uFEFF[family b]\nkey = b:*\n\uFEFF# comment\n", QStringLiteral("f"));
    QVERIFY(contents.faults.isEmpty());
    QCOMPARE(contents.families.size(), 2);
}

void TestFamilyFile::expressionsAndProseStayAsTheyAre()
{
    const QByteArray text = "[family a]\nkey = a:*\nabout = \"Ours\" # and theirs\ntoken = /x #\\d+/ # a comment\n"
                            "owner = ^(?<job>\\w+) #(?<pid>\\d+)$\nowner = \"host\":\"(?<host>[^\"]+)\"\n";
    const FamilyFileContents contents = parseFamilyFile(text, QStringLiteral("f"));
    QCOMPARE(faultsOf(text), QString());
    const FamilyDeclaration& family = contents.families.front();
    QCOMPARE(family.about, QByteArray("Ours"));
    QVERIFY(family.token.expression->match(QStringLiteral("x #17")).hasMatch());
    QCOMPARE(family.owners.size(), 2);
    QCOMPARE(family.owners[0].expression->match(QStringLiteral("mail #12")).captured(QStringLiteral("pid")),
        QStringLiteral("12"));
    QCOMPARE(family.owners[1].expression->match(QStringLiteral("{\"host\":\"a\"}")).captured(QStringLiteral("host")),
        QStringLiteral("a"));
}

void TestFamilyFile::everything()
{
    const FamilyFileContents contents = parseFamilyFile("[family jobs]\n"
                                                        "about = Jobs\n"
                                                        "key = jobs:<queue>:<id>\n"
                                                        "key = old:<id>:<queue>\n"
                                                        "type = hash\n"
                                                        "holder = fields\n"
                                                        "ignore = since, \" node\"\n"
                                                        "count = value\n"
                                                        "mode = read\n"
                                                        "ttl = required\n"
                                                        "confidence = 0.75\n"
                                                        "sorted-queue = wait:<queue>\n"
                                                        "channel = <key>:\\x00\\n\n"
                                                        "message = \"  hi \"\n"
                                                        "auxiliary = info:<id>\n"
                                                        "auxiliary = more:<id>\n"
                                                        "keep = log:<queue>\n"
                                                        "fence = fence:<id>\n",
        QStringLiteral("families.conf"));
    QVERIFY(contents.faults.isEmpty());
    QCOMPARE(contents.families.size(), size_t(1));
    const DeclaredFamily family(contents.families[0]);
    QCOMPARE(family.name(), QLatin1StringView("jobs"));
    QCOMPARE(family.facts().libraries, "Jobs");
    KeySample sample { "jobs:mail:17", {}, 5000 };
    sample.type = KeyType::Hash;
    sample.elements = { { "since", "1" }, { "b", "2" }, { "a", "x" }, { " node", "n" } };
    sample.size = 4;
    const Recognition recognition = family.recognise(sample);
    QCOMPARE(recognition.confidence, 0.75F);
    QCOMPARE(recognition.rule, "declared in families.conf, line 1");
    const LockReading reading = family.read(sample);
    QCOMPARE(reading.mode, LockMode::Read);
    const std::vector<LockHolder> holders { { "a", -1, 1, LockMode::Read }, { "b", -1, 2, LockMode::Read } };
    QVERIFY(reading.holders == holders);
    sample.ttlMs = -1;
    QCOMPARE(family.recognise(sample).confidence, 0.0F);
    QCOMPARE(family.objection(sample), "the key has no TTL");

    QCOMPARE(family.waiters("jobs:mail:17").name, QByteArray("wait:mail"));
    QVERIFY(family.waiters("old:17:mail").kind == WaiterSource::Kind::SortedSet);
    QCOMPARE(family.waiters("old:17:mail").name, QByteArray("wait:mail"));
    QCOMPARE(family.fencingCounter("jobs:mail:17"), QByteArray("fence:17"));
    QCOMPARE(family.releaseKeys("jobs:mail:17"), (QList<QByteArray> { "jobs:mail:17", "info:17", "more:17" }));
    const QList<QByteArray> arguments = family.releaseArguments("jobs:mail:17");
    QCOMPARE(arguments.mid(0, 2), (QList<QByteArray> { QByteArray("jobs:mail:17:\0\n", 15), "  hi " }));
    QCOMPARE(arguments.mid(6), (QList<QByteArray> { "since", " node" }));
    QVERIFY(family.isAuxiliary("info:17", KeyType::String));
    QVERIFY(family.isAuxiliary("fence:17", KeyType::String));
    QVERIFY(family.isAuxiliary("wait:mail", KeyType::SortedSet));
    QVERIFY(!family.isAuxiliary("wait:mail", KeyType::String));
    QVERIFY(!family.isAuxiliary("jobs:mail:17", KeyType::Hash));
}

void TestFamilyFile::templateWorksWhenUncommented()
{
    const QByteArray text = familyFileTemplate();
    const FamilyFileContents asItIs = parseFamilyFile(text, QStringLiteral("f"));
    QVERIFY(asItIs.faults.isEmpty());
    QVERIFY(asItIs.families.empty());
    QByteArray open;
    for (const QByteArray& line : text.split('\n')) {
        const bool example = line.startsWith('#') && !line.startsWith("# ");
        open += (example ? line.mid(1) : line) + '\n';
    }
    QCOMPARE(faultsOf(open), QString());
    const FamilyFileContents contents = parseFamilyFile(open, QStringLiteral("f"));
    QCOMPARE(contents.families.size(), size_t(3));
    QCOMPARE(contents.owners.size(), 1);
}

// How sure it is, by what is seen of the key.
void TestFamilyFile::confidences()
{
    const FamilyFileContents contents = parseFamilyFile("[family a]\nkey = a:*\ntoken = uuid4, digits\nlength = 4-36\n"
                                                        "confidence = 0.6\nconfidence = 0.7 beyond-10s\n"
                                                        "confidence = 0.8 renewed\nconfidence = 0.5 no-ttl\n"
                                                        "confidence = 0.9 no-name beyond-1h\n"
                                                        "evidence = what we write\n",
        QStringLiteral("f"));
    QVERIFY2(contents.faults.isEmpty(), qPrintable(contents.faults.value(0).message));
    const DeclaredFamily family(contents.families[0]);
    const auto sure = [&family](KeySample sample) { return family.recognise(sample).confidence; };
    QCOMPARE(sure({ "a:lock", "4711", 1000 }), 0.6F);
    QCOMPARE(sure({ "a:lock", "4711", 10'001 }), 0.7F);
    QCOMPARE(sure({ "a:lock", "4711", -1 }), 0.5F);
    QCOMPARE(sure({ "a:x", "4711", 3'600'001 }), 0.9F);
    KeySample renewed { "a:lock", "4711", 1000 };
    renewed.renewed = true;
    QCOMPARE(sure(renewed), 0.8F);
    QCOMPARE(sure({ "a:lock", "471", 1000 }), 0.0F); // too short
    QCOMPARE(sure({ "a:lock", "word", 1000 }), 0.0F);
    QCOMPARE(sure({ "a:lock", "7f0c2c1e-5b1a-4d0e-9c36-0b6a5f1d2e3c", 1000 }), 0.6F);
    QCOMPARE(family.recognise({ "a:lock", "4711", 1000 }).rule, "what we write");
}

// A guess of the operator's counts where the server knows a script of that library.
void TestFamilyFile::scriptsConfirmGuesses()
{
    const FamilyFileContents contents
        = parseFamilyFile("[family ours]\nkey = job:*\ntoken = digits\nconfidence = 0.3\n"
                          "script = 5a22d7e8431313862816d4416b5e46dd70fc340d free, ours 1.0\n",
            QStringLiteral("f"));
    const auto registry = FamilyRegistry::builtIn().withDeclared(contents.families, {});
    VERIFY_RESULT(registry);
    const FamilyId ours = (*registry)->byName("ours");
    const QList<FamilyFingerprint> scripts = (*registry)->fingerprints();
    QVERIFY(std::any_of(scripts.begin(), scripts.end(), [ours](const auto& script) { return script.family == ours; }));
    const KeySample sample { "job:7", "4711", 1000 };
    QVERIFY((*registry)->recognise(sample).id != ours);
    FamilySet served;
    served.set(size_t(ours));
    QCOMPARE((*registry)->recognise(sample, served).id, ours);
}

void TestFamilyFile::names_data()
{
    QTest::addColumn<QByteArray>("pattern");
    QTest::addColumn<QByteArray>("name");
    QTest::addColumn<bool>("matches");
    QTest::addColumn<QByteArrayList>("taken");
    const auto row = [](const char* pattern, const QByteArray& name, bool matches, const QByteArrayList& taken = {}) {
        QTest::addRow("%s against %s", pattern, name.constData()) << QByteArray(pattern) << name << matches << taken;
    };
    row("a", "a", true);
    row("a", "b", false);
    row("a", "", false);
    row("a*", "a", true);
    row("a**c", "abc", true);
    row("*a", "bbba", true);
    row("*ab*ab", "abab", true);
    row("*ab*ab", "abb", false);
    row("a?c", "abc", true);
    row("a[b-d]c", "acc", true);
    row("a[b-d]c", "aec", false);
    row("a[^b]c", "abc", false);
    row("a[]]c", "a]c", false);
    row("a\\*", "a*", true);
    row("a\\*", "ab", false);
    row("\\x41\\<", "A<", true);
    row("lock:<n>", "lock:", false);
    row("lock:<n>", "lock:a", true, { "a" });
    row("lock:<n>", "lock:a:b", true, { "a:b" });
    row("<a>:<b>", "x:y:z", true, { "x", "y:z" });
    row("<a>:lock", "x:lock:lock", true, { "x:lock" });
    row("{<slot>}:<n>:lock", "{7}:a:b:lock", true, { "7", "a:b" });
    row("<a>:*:<b>:z", "1:2:3:4:z", true, { "1", "3:4" });
    row("<a>b<c>", "b", false);
    row("<a>b<c>", "bbb", true, { "b", "b" });
}

void TestFamilyFile::names()
{
    QFETCH(QByteArray, pattern);
    QFETCH(QByteArray, name);
    QString fault;
    const std::optional<NamePattern> parsed = NamePattern::parse(pattern, fault);
    QVERIFY2(parsed, qPrintable(fault));
    QList<QByteArray> taken;
    QTEST(parsed->matches(name, taken), "matches");
    QTEST(parsed->matches(name), "matches");
    QTEST(QByteArrayList(taken), "taken");
}

void TestFamilyFile::templates_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("name");
    QTest::newRow("key") << QByteArray("<key>:q") << QByteArray("a:1:2:q");
    QTest::newRow("placeholders") << QByteArray("<y>-<x>-<y>") << QByteArray("2-1-2");
    QTest::newRow("escapes") << QByteArray("\\<x>\\x2e*") << QByteArray("<x>.*");
}

void TestFamilyFile::templates()
{
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, name);
    QString fault;
    const auto key = NamePattern::parse("a:<x>:<y>", fault);
    const auto parsed = NameTemplate::parse(text, { "x", "y" }, fault);
    QVERIFY2(key && parsed, qPrintable(fault));
    QList<QByteArray> taken;
    QVERIFY(key->matches("a:1:2", taken));
    QCOMPARE(parsed->expand("a:1:2", key->placeholders(), taken), name);
    QVERIFY(parsed->patternFor(*key).matches(name));
}

void TestFamilyFile::owners_data()
{
    QTest::addColumn<QByteArray>("pattern");
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QString>("hints");
    const auto row = [](const char* what, const char* pattern, const QByteArray& token, const char* hints) {
        QTest::newRow(what) << QByteArray(pattern) << token << QString::fromUtf8(hints);
    };
    row("host and pid", "^(?<host>[^:]+):(?<pid>\\d+)", "web-1:4711:x", "host=web-1 pid=4711");
    row("quoted", "\"^(?<host>[^:]+):(?<pid>\\d+)\"", "web-1:4711:x", "host=web-1 pid=4711");
    row("single quotes", "'(?<pid>\\d+):x$'", "web-1:4711:x", "pid=4711");
    row("JSON", "\"host\":\"(?<host>\\w+)\"", "{\"host\":\"web\"}", "host=web");
    row("no match", "^(?<host>[^:]+):(?<pid>\\d+)$", "web-1:4711:x", "");
    row("milliseconds", "(?<time_ms>\\d{13})", "x1795383564359", "created_at=2026-11-22T21:39:24.359Z");
    row("seconds", "(?<time_s>\\d{10})", "x1795383564", "created_at=2026-11-22T21:39:24.000Z");
    row("text", "@(?<time>.*)$", "x@2026-11-22T21:39:24Z", "created_at=2026-11-22T21:39:24.000Z");
    row("no time", "@(?<time>.*)$", "x@yesterday", "time=yesterday");
    row("optional group", "^(?<host>\\w+)(?::(?<job>\\w+))?$", "a", "host=a");
    row("bytes", "^(?<host>..)", "\xff\n...", "host=\\xff\\x0a");
}

void TestFamilyFile::owners()
{
    QFETCH(QByteArray, pattern);
    QFETCH(QByteArray, token);
    const FamilyFileContents contents
        = parseFamilyFile("[owner x]\npattern = " + pattern + '\n', QStringLiteral("families.conf"));
    QCOMPARE(contents.owners.size(), 1);
    QStringList texts;
    for (const OwnerHint& hint : hintsOf(contents.owners[0], token)) {
        texts += QString::fromLatin1(hint.name) + QLatin1Char('=') + hint.value;
        QCOMPARE(hint.rule, "owner pattern in families.conf, line 2");
    }
    QTEST(texts.join(QLatin1Char(' ')), "hints");
}

// Without a limit this would take longer than anybody waits.
void TestFamilyFile::hostileExpressionEnds()
{
    const FamilyFileContents contents = parseFamilyFile(
        "[family slow]\nkey = a:*\ntoken = /(a+)+b/\nowner = ^(?<host>(a|aa)+)$\n", QStringLiteral("f"));
    QVERIFY(contents.faults.isEmpty());
    const DeclaredFamily family(contents.families[0]);
    const QByteArray token = QByteArray(1000, 'a') + '!';
    QCOMPARE(family.recognise({ "a:1", token, 1000 }).confidence, 0.0F);
    QVERIFY(family.ownerHints(token).isEmpty());
}

void TestFamilyFile::idsStay()
{
    const auto parsed = [](const QByteArray& text) { return parseFamilyFile(text, QStringLiteral("f")).families; };
    const FamilyRegistry& builtIn = FamilyRegistry::builtIn();
    const auto first = builtIn.withDeclared(parsed("[family one]\nkey = 1:*\n[family two]\nkey = 2:*\n"), {});
    VERIFY_RESULT(first);
    const FamilyId one = (*first)->byName("one");
    const FamilyId two = (*first)->byName("two");
    QVERIFY(one != FamilyId::None && two != FamilyId::None && one != two);
    QCOMPARE((*first)->byName("redsync"), builtIn.byName("redsync"));
    const auto second = (*first)->withDeclared(parsed("[family three]\nkey = 1:*\n[family two]\nkey = 22:*\n"), {});
    VERIFY_RESULT(second);
    QCOMPARE((*second)->byName("two"), two);
    QVERIFY((*second)->byName("three") != one);
    // The one that is gone is still known to the records that speak of it, and to nobody else.
    QCOMPARE((*second)->name(one), QLatin1StringView("one"));
    QVERIFY((*second)->byName("one") == FamilyId::None);
    QVERIFY(!(*second)->names().contains("one"));
    QVERIFY(!(*second)->declared(one));
    QCOMPARE((*second)->recognise({ "1:x", "t", 1000 }).id, (*second)->byName("three"));
    QVERIFY((*second)->recognise({ "2:x", "t", 1000 }).id == FamilyId::None);
    // An id that an older list has never heard of is the fallback, not a crash.
    QCOMPARE((*first)->name((*second)->byName("three")), QLatin1StringView("plain"));

    auto last = *second;
    Result<std::shared_ptr<const FamilyRegistry>> next = last;
    for (int i = 0; i < 300 && next; ++i) {
        last = *next;
        next = last->withDeclared(parsed("[family n" + QByteArray::number(i) + "]\nkey = 1:*\n"), {});
    }
    QVERIFY(!next);
    QCOMPARE(next.error().kind, ErrorKind::Usage);
}

void TestFamilyFile::readAndUse(const QByteArray& text)
{
    const FamilyFileContents contents = parseFamilyFile(text, QStringLiteral("f"));
    for (const FamilyFileFault& fault : contents.faults) {
        QVERIFY(fault.line >= 1);
        QVERIFY(!fault.message.isEmpty());
    }
    if (!contents.faults.isEmpty())
        return;
    for (const FamilyDeclaration& declaration : contents.families) {
        const DeclaredFamily family(declaration);
        for (const QByteArray& key : { QByteArray(), QByteArray("a:b:c"), QByteArray(3000, ':'), text.left(100) }) {
            KeySample sample { key, text.left(1500), 1 };
            sample.type = declaration.type;
            sample.elements = { { "a", "b", 1e300 }, { text.left(50), text.left(50), -1 } };
            sample.size = 2;
            if (family.recognise(sample).confidence > 0)
                static_cast<void>(family.read(sample));
            QCOMPARE(family.releaseKeys(key).size(),
                qsizetype(1 + declaration.auxiliary.size() + (declaration.wakeList ? 1 : 0)));
            static_cast<void>(family.auxiliaryKeys(key));
            static_cast<void>(family.ownerHints(text.left(600)));
        }
    }
}

void TestFamilyFile::corpus_data()
{
    QTest::addColumn<QByteArray>("text");
    const QStringList names = QDir(corpusFolder).entryList(QDir::Files, QDir::Name);
    QVERIFY(!names.isEmpty());
    for (const QString& name : names) {
        QFile file(corpusFolder + name);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QTest::newRow(qPrintable(name)) << file.readAll();
    }
}

void TestFamilyFile::corpus()
{
    QFETCH(QByteArray, text);
    readAndUse(text);
}

void TestFamilyFile::mutations()
{
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    QByteArray base = familyFileTemplate();
    base.replace("\n#", "\n");
    for (int round = 0; round < 2000; ++round) {
        QByteArray text = base;
        const int edits = random.bounded(1, 6);
        for (int i = 0; i < edits; ++i) {
            const qsizetype at = random.bounded(text.size());
            switch (random.bounded(3)) {
            case 0:
                text[at] = char(random.bounded(256));
                break;
            case 1:
                text.remove(at, random.bounded(1, 30));
                break;
            default:
                text.insert(at, base.mid(random.bounded(base.size()), random.bounded(1, 30)));
                break;
            }
        }
        readAndUse(text);
        if (QTest::currentTestFailed())
            return;
    }
}

void TestFamilyFile::ambiguousQuotesInAnOwnerAreReported()
{
    const auto doubts = [](const QByteArray& expression) {
        return parseFamilyFile("[family a]\nkey = a:*\nowner = " + expression + '\n', QStringLiteral("f"))
            .doubts.size();
    };
    QCOMPARE(doubts("\"(?<host>.+):\""), 1);
    QCOMPARE(doubts("/\"(?<host>.+):\"/"), 0);
    QCOMPARE(doubts("\"host\":\"(?<host>.+)\""), 0);
}

void TestFamilyFile::rawAndTypographicQuotesCountInAnOwner()
{
    for (const char* form : { "`%`", "r\"%\"", "r'%'", "@\"%\"", "\u201c%\u201d", "\u2018%\u2019" }) {
        const auto parse = [form](const char* expression) {
            return parseFamilyFile(
                "[family a]\nkey = a:*\nowner = " + QByteArray(form).replace('%', expression) + '\n', {});
        };
        const FamilyFileContents anchored = parse("^(?<host>.+):");
        QCOMPARE(anchored.families.size(), 1);
        QVERIFY2(anchored.families.front().owners[0].expression->match(QStringLiteral("web:1")).hasMatch(), form);
        QCOMPARE(parse("(?<host>.+):").doubts.size(), 1);
    }
}

QTEST_GUILESS_MAIN(TestFamilyFile)
#include "tst_familyfile.moc"
