// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertrulesdialog.h"

#include "alerts/ruleform.h"
#include "base/async/singleshot.h"
#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/style/buttonroles.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "deployment/alertwatch.h"
#include "families/declarationeditor.h"

#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QSplitter>
#include <QTabWidget>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr QSize rulesSize { 760, 620 };
constexpr auto rulesCheckDelay = 250ms;
constexpr auto rulesPreviewInterval = 3s;
constexpr int longestPreviewedKey = 120;
constexpr int mostRuleFaultRows = 3;
constexpr int ruleLineRole = Qt::UserRole + 1;

QStringList ruleErrorMessages(const AlertFileContents& contents)
{
    QStringList messages;
    for (const AlertFileFault& fault : contents.faults)
        messages += fault.message;
    return messages;
}

} // namespace

AlertRulesDialog::AlertRulesDialog(AlertWatch& alerts, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_alerts(alerts)
    , m_message(new MessageStrip(this))
    , m_tabs(new QTabWidget(this))
    , m_form(new RuleForm(this))
    , m_editor(new DeclarationEditor(this))
    , m_faults(new QListWidget(this))
    , m_previewTitle(new QLabel(this))
    , m_preview(new QTreeWidget(this))
    , m_save(new QPushButton(tr("&Save"), this))
    , m_revert(new QPushButton(tr("&Revert"), this))
    , m_close(new QPushButton(tr("&Close"), this))
{
    build();
    setUpSingleShot(m_checkSoon, rulesCheckDelay, this, &AlertRulesDialog::check);
    setUpSingleShot(m_previewAgain, rulesPreviewInterval, this, [this] { m_alerts.preview(m_previewed); });
    connect(m_editor, &QPlainTextEdit::textChanged, this, [this] {
        m_checkSoon.start();
        m_askedToClose = false;
        updateButtons();
    });
    connect(m_editor->document(), &QTextDocument::modificationChanged, this, &AlertRulesDialog::updateButtons);
    connect(&m_alerts, &AlertWatch::previewed, this, &AlertRulesDialog::showPreview);
    connect(&m_alerts, &AlertWatch::changed, this, &AlertRulesDialog::followSight);
    connect(m_faults, &QListWidget::itemActivated, this, [this](const QListWidgetItem* item) {
        const QSignalBlocker blocker(m_tabs); // check() would delete the item
        m_tabs->setCurrentIndex(1);
        m_editor->goToLine(item->data(ruleLineRole).toInt());
        m_checkSoon.start();
    });
    connect(m_faults, &QListWidget::itemClicked, m_faults, &QListWidget::itemActivated);
    connect(m_save, &QPushButton::clicked, this, &AlertRulesDialog::save);
    connect(m_revert, &QPushButton::clicked, this, &AlertRulesDialog::readFile);
    connect(m_close, &QPushButton::clicked, this, &AlertRulesDialog::reject);
    connect(new QShortcut(QKeySequence::Save, this), &QShortcut::activated, m_save, &QPushButton::click);
    followSight();
    readFile();
}

void AlertRulesDialog::addRule(const QString& filter)
{
    if (m_editor->isReadOnly())
        return;
    m_tabs->setCurrentWidget(m_form);
    m_form->addRule(filter);
    check();
}

void AlertRulesDialog::takeFormText(const QString& text)
{
    QTextCursor all(m_editor->document()); // unlike setPlainText(), this can be undone and counts as a modification
    all.select(QTextCursor::Document);
    all.insertText(text);
}

QWidget* AlertRulesDialog::buildEditors()
{
    auto* path = new ElidedLabel(this);
    path->setElideMode(Qt::ElideMiddle);
    markShortened(path);
    path->setText(m_alerts.rulesFile());
    auto* file = new QWidget(this);
    addParts(new QVBoxLayout(file), { path, { m_editor, 1 } });
    m_tabs->setObjectName(QStringLiteral("ruleTabs"));
    m_tabs->addTab(m_form, tr("Rules"));
    m_tabs->addTab(file, tr("File and hooks"));
    connect(m_form, &RuleForm::edited, this, &AlertRulesDialog::takeFormText);
    connect(m_form, &RuleForm::nameEdited, this, &AlertRulesDialog::updateButtons);
    connect(m_form, &RuleForm::currentRuleChanged, this, &AlertRulesDialog::check);
    connect(m_tabs, &QTabWidget::currentChanged, this, &AlertRulesDialog::check);
    return m_tabs;
}

void AlertRulesDialog::build()
{
    setWindowTitle(tr("Alert rules"));
    resize(fitToScreen(*this, rulesSize));
    m_editor->setObjectName(QStringLiteral("ruleEditor"));
    m_editor->setAccessibleName(tr("Your rules"));
    m_faults->setObjectName(QStringLiteral("ruleFaults"));
    m_faults->setAccessibleName(tr("Errors"));
    m_faults->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_preview->setObjectName(QStringLiteral("rulePreview"));
    setUpList(m_preview, tr("Preview"), { tr("Rule"), tr("Alert"), tr("Locks") });
    m_preview->header()->setStretchLastSection(false);
    m_preview->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_preview->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    markShortenedColumns(m_preview, { 1 });
    m_save->setObjectName(QStringLiteral("saveRules"));
    markPrimary(m_save);
    auto* writing = new QWidget(this);
    addParts(flushLayout<QVBoxLayout>(writing), { { buildEditors(), 1 }, m_faults });
    auto* showing = new QWidget(this);
    addParts(flushLayout<QVBoxLayout>(showing), { m_previewTitle, { m_preview, 1 } });
    auto* splitter = new QSplitter(Qt::Vertical, this);
    splitter->addWidget(writing);
    splitter->addWidget(showing);
    splitter->setStretchFactor(0, 1);
    splitter->setStretchFactor(1, 1);
    splitter->setChildrenCollapsible(false);
    auto* buttons = new QHBoxLayout;
    auto* scope = new QLabel(tr("These rules apply to all deployments."), this);
    scope->setObjectName(QStringLiteral("ruleScope"));
    scope->setWordWrap(true);
    buttons->addWidget(scope, 1);
    for (QPushButton* button : { m_save, m_revert, m_close }) {
        button->setAutoDefault(false); // Enter belongs to the editor
        buttons->addWidget(button);
    }
    addParts(new QVBoxLayout(this), { m_message, { splitter, 1 }, buttons });
}

void AlertRulesDialog::readFile()
{
    m_askedToClose = false;
    const Result<std::optional<QByteArray>> text = readAlertFile(m_alerts.rulesFile());
    m_editor->setReadOnly(!text || !isUtf8(text->value_or(QByteArray())));
    m_form->setDisabled(m_editor->isReadOnly());
    if (!text)
        return m_message->showError(text.error());
    m_fileText = *text;
    m_fileErrors = ruleErrorMessages(parseAlertFile(text->value_or(QByteArray())));
    m_isTemplate = !text->has_value();
    if (m_editor->isReadOnly()) // what cannot be shown as it is must not be saved as something else
        m_message->showMessage(Tone::Warning, tr("This file is not valid UTF-8 and cannot be edited here."));
    else if (m_isTemplate)
        m_message->showMessage(Tone::Info, tr("The default rules are in use. Saving creates the rules file."));
    else
        m_message->clear();
    m_editor->setPlainText(QString::fromUtf8(text->value_or(alertFileTemplate())));
    m_editor->document()->setModified(false);
    check();
}

void AlertRulesDialog::check()
{
    m_checkSoon.stop();
    const AlertFileContents contents = parseAlertFile(m_editor->toPlainText().toUtf8());
    m_form->setText(m_editor->toPlainText());
    QList<FamilyFileFault> marks;
    m_faults->clear();
    const auto add = [this](const AlertFileFault& fault, const QString& icon) {
        auto* item
            = new QListWidgetItem(themedIcon(icon), tr("Line %1: %2").arg(fault.line).arg(fault.message), m_faults);
        item->setData(ruleLineRole, fault.line);
        item->setToolTip(plainTip(item->text()));
    };
    for (const AlertFileFault& fault : contents.faults) {
        add(fault, QStringLiteral("danger"));
        marks.append({ fault.line, fault.message });
    }
    for (const AlertFileFault& doubt : contents.doubts)
        add(doubt, QStringLiteral("warning"));
    m_editor->setFaults(marks);
    const int rows = std::min(m_faults->count(), mostRuleFaultRows);
    m_faults->setVisible(rows > 0);
    if (rows > 0)
        m_faults->setFixedHeight(rows * m_faults->sizeHintForRow(0) + 2 * m_faults->frameWidth());
    // Lines that were invalid before, such as the keys of a later version, are kept and do not block other changes.
    QStringList newErrors = ruleErrorMessages(contents);
    for (const QString& old : std::as_const(m_fileErrors))
        newErrors.removeOne(old);
    m_hasNewErrors = !newErrors.isEmpty();
    requestPreview(contents.rules);
    updateButtons();
}

void AlertRulesDialog::requestPreview(const QList<AlertRule>& rules)
{
    m_previewAgain.stop();
    m_preview->setDisabled(m_hasNewErrors);
    if (m_hasNewErrors) {
        m_preview->clear();
        return m_previewTitle->setText(tr("Fix the errors to see the preview."));
    }
    m_previewed = rules;
    const bool showsOne = m_tabs->currentWidget() == m_form;
    if (showsOne)
        m_previewed.removeIf([this](const AlertRule& rule) { return rule.name != m_form->currentRule(); });
    m_preview->setColumnHidden(0, showsOne);
    m_alerts.preview(m_previewed);
}

void AlertRulesDialog::followSight()
{
    if (m_alerts.isBlind() != std::exchange(m_isBlind, m_alerts.isBlind()))
        m_checkSoon.start();
}

void AlertRulesDialog::showPreview(const QList<Notice>& notices)
{
    if (!m_preview->isEnabled())
        return; // of rules that have faults since
    const int scrolled = m_preview->verticalScrollBar()->value();
    m_preview->clear();
    for (const Notice& notice : notices) {
        auto* item = new QTreeWidgetItem(
            { notice.rules.join(QStringLiteral(", ")), notice.cause, locale().toString(notice.keyCount) });
        item->setToolTip(1, plainTip(notice.cause));
        item->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
        for (const NoticedLock& lock : notice.locks)
            new QTreeWidgetItem(item,
                { QString(),
                    tr("%1, held for %2")
                        .arg(displayText(lock.key, longestPreviewedKey),
                            heldText(Milliseconds(lock.heldMs), lock.heldBound))
                        .prepend(QStringLiteral("    ")) });
        m_preview->addTopLevelItem(item);
    }
    m_preview->expandAll();
    m_preview->verticalScrollBar()->setValue(scrolled);
    m_previewAgain.start();
    m_previewTitle->setText(m_isBlind ? tr("The preview is unavailable because the locks cannot be read.")
            : notices.isEmpty()
            ? tr("No alerts would fire right now.")
            : tr("%Ln alerts would fire if these conditions persist:", nullptr, int(notices.size())));
}

void AlertRulesDialog::save()
{
    check();
    if (!m_save->isEnabled())
        return;
    const std::optional<QByteArray> onDisk = readAlertFile(m_alerts.rulesFile()).value_or(m_fileText);
    if (std::exchange(m_fileText, onDisk) != onDisk)
        return m_message->showMessage(Tone::Warning, tr("The rules file was changed by another program."),
            tr("Click Revert to load the version on disk, or click Save again to overwrite it."));
    Status saved = makeFolderOf(m_alerts.rulesFile());
    if (saved)
        saved = saveFile(m_alerts.rulesFile(), m_editor->toPlainText().toUtf8());
    if (!saved)
        return m_message->showError(saved.error());
    m_editor->document()->setModified(false);
    m_isTemplate = false;
    m_fileText = m_editor->toPlainText().toUtf8();
    m_fileErrors = ruleErrorMessages(parseAlertFile(*m_fileText));
    if (m_fileErrors.isEmpty())
        m_message->showMessage(Tone::Positive, tr("Saved. The rules are now active."));
    else
        m_message->showMessage(
            Tone::Warning, tr("Saved, but the changes take effect only after you fix the errors below."));
    updateButtons();
}

void AlertRulesDialog::updateButtons()
{
    const bool isModified = m_editor->document()->isModified();
    m_save->setEnabled(
        (isModified || m_isTemplate) && !m_hasNewErrors && !m_form->hasInvalidName() && !m_editor->isReadOnly());
    m_revert->setEnabled(isModified);
}

void AlertRulesDialog::reject()
{
    if (m_editor->document()->isModified() && !m_askedToClose) {
        m_askedToClose = true;
        return m_message->showMessage(Tone::Warning, tr("You have unsaved changes."),
            tr("Click Save to keep your changes, or close the dialog again to discard them."));
    }
    QDialog::reject();
}

} // namespace lockscope
