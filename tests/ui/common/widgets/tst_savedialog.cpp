// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/savedialog.h"

#include <QFileDialog>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QTest>

namespace lockscope {

class SaveDialogTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void refusesAFileInUse();
};

void SaveDialogTest::refusesAFileInUse()
{
    const QTemporaryDir folder;
    const QString audit = folder.filePath(QStringLiteral("audit.csv"));
    const QString report = folder.filePath(QStringLiteral("report.csv"));
    qputenv("LOCKSCOPE_AUDIT_FILE", audit.toUtf8());
    QWidget window;
    QStringList saved;
    for (const QString& file : { report, audit }) {
        QVERIFY(!window.findChild<QMessageBox*>());
        QDialog* dialog = openSaveDialog(&window, { QStringLiteral("Save"), {}, QStringLiteral("csv"), file },
            [&saved](const QString& chosen) { saved += chosen; });
        dialog->accept();
    }
    QCOMPARE(saved, QStringList(report));
    const auto* refusal = window.findChild<QMessageBox*>();
    QVERIFY(refusal && refusal->text().contains(audit));
    qunsetenv("LOCKSCOPE_AUDIT_FILE");
}

} // namespace lockscope

QTEST_MAIN(lockscope::SaveDialogTest)
#include "tst_savedialog.moc"
