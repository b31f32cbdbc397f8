// SPDX-License-Identifier: GPL-3.0-or-later
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "support/buildpaths.h"
#include "ui/shell/shellfixture.h"

#include <QDialog>
#include <QDirIterator>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace lockscope {

/// The window speaks of its own controls, and has one name for each thing.
class WindowWordingTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theSearchFindsAnOption();
    void noTextAdvisesAnOption();
    void noErrorAdvisesAnOption();
    void aDialogHasTheNameOfItsAction();
    void anActionHasTheNameOfWhatItOpens();
};

namespace {

/// An option of Lockscope's own command line, or a placeholder for a whole command. Other programs do not count.
bool namesOwnOption(QString text)
{
    static const QRegularExpression foreign(uR"((curl|redis-cli) --\w+)"_s);
    static const QRegularExpression option(uR"((?<![\w-])--[a-z]|\brun: %\d)"_s);
    return text.remove(foreign).contains(option);
}

/// The translatable texts of a source file, except for the CLI's wording in a call of textForProgram().
QStringList windowTextsIn(const QString& source)
{
    static const QRegularExpression call(
        uR"RX((textForProgram\(\s*(?:\w+\(\s*)?)?[\w:]*(?:\btr|translate|_NOOP)\(((?:\s*,?\s*"(?:\\.|[^"\\])*")+))RX"_s);
    QStringList texts;
    for (auto matches = call.globalMatch(source); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (match.capturedView(1).isEmpty())
            texts += match.captured(2).simplified();
    }
    return texts;
}

} // namespace

void WindowWordingTest::theSearchFindsAnOption()
{
    const QStringList texts = windowTextsIn(uR"RX(Words::tr("Use "
        "--a."); textForProgram(Words::tr("Use --b."), translate("context", "Use (--c)."));)RX"_s);
    QCOMPARE(texts.size(), 2);
    QVERIFY(std::ranges::all_of(texts, namesOwnOption));
}

void WindowWordingTest::noTextAdvisesAnOption()
{
    const QStringList exempt { // Only the CLI shows these.
        u"core/connections/givenpassword.cpp"_s, u"core/trace/node/capturefilter.cpp"_s,
        u"core/reports/tracetext.cpp"_s, u"core/reports/diagnosisreport.cpp"_s,
        u"core/reports/diagnosis/answerreport.cpp"_s, u"core/reports/diagnosis/reportentries.cpp"_s,
        u"core/operations/release/selectedhosts.cpp"_s,
        u"core/connections/suggestedcommand.cpp"_s, // the advice is about a command of the CLI
        // The next function checks these.
        u"core/errors/diagnosis.cpp"_s, u"core/errors/errortext.cpp"_s
    };
    const QDir root(sourceDir());
    qsizetype checked = 0;
    QStringList faults;
    for (const QString& folder : { u"core"_s, u"ui"_s }) {
        for (QDirIterator files(
                 root.filePath(folder), { u"*.cpp"_s, u"*.h"_s }, QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            const QString path = root.relativeFilePath(file.fileName());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const QStringList texts = windowTextsIn(QString::fromUtf8(file.readAll()));
                 const QString& text : texts) {
                ++checked;
                if (namesOwnOption(text) && !exempt.contains(path))
                    faults += path + u": " + text;
            }
        }
    }
    QVERIFY(checked > 1000);
    QVERIFY2(faults.isEmpty(), qPrintable(u"Use textForProgram():\n" + faults.join(u'\n')));
}

void WindowWordingTest::noErrorAdvisesAnOption()
{
    QList<Error> errors;
    for (int trouble = 1; trouble < troubleCount; ++trouble)
        errors += makeTrouble(Trouble(trouble), {}, {}, {});
    for (int kind = 0; kind < errorKindCount; ++kind) {
        errors += makeError(ErrorKind(kind));
        errors += makeError(ErrorKind(kind), {}, u"redis:6379 via kube:shop/svc/redis"_s);
        errors += makeError(ErrorKind(kind));
        errors.last().elsewhere = u"shop"_s;
    }
    errors += makeError(ErrorKind::ReadOnly);
    errors.last().specialCase = ErrorCase::SavedAsReadOnly;
    errors.last().savedConnection = u"shop"_s;
    for (const Error& error : std::as_const(errors))
        QVERIFY2(!namesOwnOption(errorNote(error)), qPrintable(errorNote(error)));
}

void WindowWordingTest::aDialogHasTheNameOfItsAction()
{
    const ShellFixture ui;
    QVERIFY(ShellFixture::settle(ui.openFake(u"shop"_s)));
    for (const ActionId id : { ActionId::Connections, ActionId::Connect, ActionId::FindLocks, ActionId::Preferences,
             ActionId::Acquire, ActionId::GoTo, ActionId::Shortcuts }) {
        ui.action(id)->trigger();
        const QString name = actionTitle(ui.action(id));
        const QWidgetList windows = QApplication::topLevelWidgets();
        const auto opened = std::ranges::find_if(windows,
            [&name](const QWidget* window) { return window->isVisible() && window->windowTitle().startsWith(name); });
        QVERIFY2(opened != windows.end(), qPrintable(name));
        (*opened)->close();
    }
}

void WindowWordingTest::anActionHasTheNameOfWhatItOpens()
{
    const ShellFixture ui;
    QVERIFY(ShellFixture::settle(ui.openFake(u"shop"_s)));
    QCOMPARE(actionTitle(ui.action(ActionId::ShowHistory)), u"Activity"_s);
    QCOMPARE(actionTitle(ui.action(ActionId::Undo)), u"Restore locks"_s);
    QCOMPARE(actionTitle(ui.action(ActionId::Trace)), u"Diagnose this lock"_s);
    QCOMPARE(actionTitle(ui.action(ActionId::Presentation)), u"Presentation mode"_s);
}

} // namespace lockscope

QTEST_MAIN(lockscope::WindowWordingTest)
#include "tst_windowwording.moc"
