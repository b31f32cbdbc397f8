// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/actionregistry.h"
#include "docs/generatedpage.h"
#include "shell/helpdialogs.h"
#include "shell/manualwindow.h"
#include "support/buildpaths.h"

#include <QDirIterator>
#include <QListWidget>
#include <QTextBrowser>
#include <QTreeWidget>

using namespace lockscope;
using namespace Qt::StringLiterals;

class ManualPagesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theShortcutPageIsCurrent();
    void pagesInSubfoldersAreListedAndLinked();
    void theContentsBeginWithTheGuideAndOmitNoPage();
    void imagesAreRelativeToTheirPage();
};

void ManualPagesTest::theShortcutPageIsCurrent()
{
    if (hostSystem == HostSystem::MacOs)
        QSKIP("The page has the shortcuts of Linux.");
    QWidget shell;
    const ActionRegistry registry(&shell);
    showShortcuts(registry, &shell);
    const auto* tree = shell.findChild<QTreeWidget*>();
    QVERIFY(tree);
    QString page = generatedPageHead("Keyboard shortcuts", "the window's list of shortcuts");
    for (int i = 0; i < tree->topLevelItemCount(); ++i) {
        const QTreeWidgetItem* group = tree->topLevelItem(i);
        QString rows;
        for (int row = 0; row < group->childCount(); ++row) {
            if (const QTreeWidgetItem* action = group->child(row); !action->text(1).isEmpty())
                rows += u"| %1 | %2 |\n"_s.arg(action->text(0), action->text(1));
        }
        if (!rows.isEmpty())
            page += u"\n## %1\n\n| Action | Keys |\n| --- | --- |\n"_s.arg(group->text(0)) + rows;
    }
    verifyGeneratedPage(sourceDir("/docs/reference/shortcuts.md"), page);
}

void ManualPagesTest::pagesInSubfoldersAreListedAndLinked()
{
    ManualWindow manual;
    manual.show();
    const auto* pages = manual.findChild<QListWidget*>();
    auto* text = manual.findChild<QTextBrowser*>();
    QCOMPARE(pages->findItems(u"Metrics"_s, Qt::MatchExactly).size(), 1);
    QVERIFY(manual.showTopic(u"runbook.md"_s));
    Q_EMIT text->anchorClicked(QUrl(u"incidents/deadlock.md"_s));
    QCOMPARE(pages->currentItem()->text(), u"Incident: deadlock"_s);
    QVERIFY(text->toPlainText().contains(u"the deadlock will not clear by itself"));
    Q_EMIT text->anchorClicked(QUrl(u"../reference/force-release.md#undo"_s));
    QCOMPARE(manual.topic(), u"reference/force-release.md#undo"_s);
}

void ManualPagesTest::theContentsBeginWithTheGuideAndOmitNoPage()
{
    const ManualWindow manual;
    const auto* pages = manual.findChild<QListWidget*>();
    QStringList listed;
    for (int row = 0; row < pages->count(); ++row)
        listed += pages->item(row)->data(Qt::UserRole).toString();
    QCOMPARE(listed.mid(0, 3).join(u' '), u"README.md installing.md tutorial.md"_s);

    const QDir docs(sourceDir("/docs"));
    QStringList expected;
    for (QDirIterator files(docs.path(), { u"*.md"_s }, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const QString page = docs.relativeFilePath(files.next());
        const bool isForDevelopers = page == u"architecture.md" || page == u"testing.md" || page.startsWith(u"adr/");
        if (!isForDevelopers)
            expected += page;
    }
    listed.sort();
    expected.sort();
    QCOMPARE(listed, expected);
}

void ManualPagesTest::imagesAreRelativeToTheirPage()
{
    ManualWindow manual;
    QVERIFY(manual.showTopic(u"reference/window.md"_s));
    QVERIFY(manual.findChild<QTextBrowser*>()->toHtml().contains(u":/manual/images/overview.png"));
}

QTEST_MAIN(ManualPagesTest)
#include "tst_manualpages.moc"
