// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/helpdialogs.h"

#include "base/version.h"
#include "common/actionregistry.h"
#include "common/style/icons.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/viewsetup.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr int aboutIconSize = 64;

QString tr(const char* text) { return QCoreApplication::translate("lockscope::HelpDialogs", text); }

void addCloseButton(QDialog* dialog)
{
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    dialog->layout()->addWidget(buttons);
}

QString keysOf(const QAction* action)
{
    return QKeySequence::listToString(action->shortcuts(), QKeySequence::NativeText)
        .replace(QStringLiteral("; "), QStringLiteral(", "));
}

void addGroup(QTreeWidget* tree, const QString& title)
{
    auto* group = new QTreeWidgetItem(tree, { title });
    group->setFont(0, boldFont(group->font(0)));
    group->setFirstColumnSpanned(true);
    group->setExpanded(true);
}

// What the table and the filter box understand without an action of their own.
void addTableKeys(QTreeWidget* tree)
{
    addGroup(tree, QCoreApplication::translate("lockscope::HelpDialogs", "Table and filter box"));
    QTreeWidgetItem* group = tree->topLevelItem(tree->topLevelItemCount() - 1);
    const std::pair<const char*, QString> keys[] = {
        { QT_TRANSLATE_NOOP("lockscope::HelpDialogs", "Pause or resume the table"), QStringLiteral("Space") },
        { QT_TRANSLATE_NOOP("lockscope::HelpDialogs", "Open the history of the selected lock or group"),
            QStringLiteral("Enter") },
        { QT_TRANSLATE_NOOP("lockscope::HelpDialogs", "Select all listed locks"), QStringLiteral("Ctrl+A") },
        { QT_TRANSLATE_NOOP("lockscope::HelpDialogs", "Expand or collapse a group"), QStringLiteral("Right, Left") },
        { QT_TRANSLATE_NOOP("lockscope::HelpDialogs", "Open the lock's menu"), QStringLiteral("Shift+F10") },
        { QT_TRANSLATE_NOOP("lockscope::HelpDialogs", "Clear the filter"), QStringLiteral("Esc") },
        { QT_TRANSLATE_NOOP("lockscope::HelpDialogs", "Switch to saved views 1 to 9"),
            QStringLiteral("Ctrl+1 … Ctrl+9") },
    };
    for (const auto& [text, key] : keys)
        new QTreeWidgetItem(group, { tr(text), key });
}

} // namespace

void showShortcuts(const ActionRegistry& registry, QWidget* parent)
{
    QDialog* dialog = makePlainDialog(QStringLiteral("shortcutsDialog"),
        QCoreApplication::translate("lockscope::HelpDialogs", "Keyboard shortcuts"), parent);
    auto* tree = new QTreeWidget(dialog);
    setUpList(tree, dialog->windowTitle(),
        { QCoreApplication::translate("lockscope::HelpDialogs", "Action"),
            QCoreApplication::translate("lockscope::HelpDialogs", "Keys") });
    for (int id = 0; id < actionCount; ++id) {
        const QString group = registry.group(ActionId(id));
        if (tree->topLevelItemCount() == 0 || tree->topLevelItem(tree->topLevelItemCount() - 1)->text(0) != group)
            addGroup(tree, group);
        const QAction* action = registry.action(ActionId(id));
        new QTreeWidgetItem(tree->topLevelItem(tree->topLevelItemCount() - 1), { actionTitle(action), keysOf(action) });
    }
    addTableKeys(tree);
    tree->expandAll();
    tree->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    tree->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    tree->header()->setStretchLastSection(false);
    dialog->layout()->addWidget(tree);
    addCloseButton(dialog);
    dialog->resize(fitToScreen(*dialog, { 520, 640 }));
    dialog->show();
}

void showAbout(QWidget* parent)
{
    QDialog* dialog = makePlainDialog(QStringLiteral("aboutDialog"),
        QCoreApplication::translate("lockscope::HelpDialogs", "About Lockscope"), parent);
    auto* icon = new QLabel(dialog);
    icon->setPixmap(themedIcon(QStringLiteral("lockscope")).pixmap(aboutIconSize));
    auto* text = new QLabel(dialog);
    text->setWordWrap(true);
    text->setTextFormat(Qt::RichText);
    text->setTextInteractionFlags(Qt::TextBrowserInteraction);
    text->setText(
        QStringLiteral("<h2>Lockscope %1</h2><p>%2</p><p>%3</p><p>%4</p>")
            .arg(productVersion(),
                QCoreApplication::translate(
                    "lockscope::HelpDialogs", "Inspect and safely release distributed locks in Redis."),
                QCoreApplication::translate("lockscope::HelpDialogs",
                    "Free software under the GNU General Public License, version 3 or later, without any warranty."),
                QCoreApplication::translate("lockscope::HelpDialogs", "Built with Qt %1.")
                    .arg(QString::fromLatin1(qVersion()))));
    text->setMinimumWidth(380);
    dialog->layout()->addWidget(icon);
    dialog->layout()->addWidget(text);
    addCloseButton(dialog);
    dialog->show();
}

} // namespace lockscope
