// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertrulesdialog.h"

#include "base/bytetext.h"
#include "base/savefile.h"
#include "common/icons.h"
#include "common/messagestrip.h"
#include "common/plaintip.h"
#include "common/screenroom.h"
#include "deployment/alertwatch.h"
#include "families/declarationeditor.h"

#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

constexpr QSize rulesSize { 900, 680 };
constexpr auto rulesCheckDelay = 250ms;
constexpr int mostRuleFaultRows = 3;
constexpr int ruleLineRole = Qt::UserRole + 1;

} // namespace

AlertRulesDialog::AlertRulesDialog(AlertWatch& alerts, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_alerts(alerts)
    , m_message(new MessageStrip(this))
    , m_editor(new DeclarationEditor(this))
    , m_faults(new QListWidget(this))
    , m_previewTitle(new QLabel(this))
    , m_preview(new QTreeWidget(this))
    , m_save(new QPushButton(tr("&Save"), this))
    , m_revert(new QPushButton(tr("&Revert"), this))
    , m_close(new QPushButton(tr("&Close"), this))
{
    build();
    m_checkSoon.setSingleShot(true);
    m_checkSoon.setInterval(rulesCheckDelay);
    connect(&m_checkSoon, &QTimer::timeout, this, &AlertRulesDialog::check);
    connect(m_editor, &QPlainTextEdit::textChanged, this, [this] {
        m_checkSoon.start();
        m_askedToClose = false;
        updateButtons();
    });
    connect(m_editor->document(), &QTextDocument::modificationChanged, this, &AlertRulesDialog::updateButtons);
    connect(&m_alerts, &AlertWatch::previewed, this, &AlertRulesDialog::showPreview);
    connect(&m_alerts, &AlertWatch::changed, this, &AlertRulesDialog::followSight);
    connect(m_faults, &QListWidget::itemActivated, this,
        [this](const QListWidgetItem* item) { m_editor->goToLine(item->data(ruleLineRole).toInt()); });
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
    const QString text = m_editor->toPlainText();
    int number = 1;
    while (text.contains(QStringLiteral("filter-%1").arg(number)))
        ++number;
    // The rules file drops quotes that enclose a whole value, so a filter that begins with one gets a second pair.
    const QString value = filter.startsWith(u'"') ? QString(u'\'' + filter + u'\'') : filter;
    m_editor->moveCursor(QTextCursor::End);
    m_editor->insertPlainText(QStringLiteral("\n[rule filter-%1]\nfilter = %2\nfor = 1m\nseverity = warning\n")
                                  .arg(QString::number(number), value));
}

void AlertRulesDialog::build()
{
    setWindowTitle(tr("Alert rules"));
    resize(fitToScreen(*this, rulesSize));
    auto* path = new QLabel(m_alerts.rulesFile(), this);
    path->setTextFormat(Qt::PlainText);
    path->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_editor->setObjectName(QStringLiteral("ruleEditor"));
    m_editor->setAccessibleName(tr("Your rules"));
    m_faults->setObjectName(QStringLiteral("ruleFaults"));
    m_faults->setAccessibleName(tr("Errors"));
    m_faults->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_preview->setObjectName(QStringLiteral("rulePreview"));
    m_preview->setAccessibleName(tr("Preview"));
    m_preview->setHeaderLabels({ tr("Rule"), tr("Alert"), tr("Locks") });
    m_preview->setRootIsDecorated(false);
    m_preview->header()->setStretchLastSection(false);
    m_preview->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_preview->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    m_save->setObjectName(QStringLiteral("saveRules"));
    auto* writing = new QWidget(this);
    auto* above = new QVBoxLayout(writing);
    above->setContentsMargins(0, 0, 0, 0);
    above->addWidget(path);
    above->addWidget(m_editor, 1);
    above->addWidget(m_faults);
    auto* showing = new QWidget(this);
    auto* below = new QVBoxLayout(showing);
    below->setContentsMargins(0, 0, 0, 0);
    below->addWidget(m_previewTitle);
    below->addWidget(m_preview, 1);
    auto* splitter = new QSplitter(Qt::Vertical, this);
    splitter->addWidget(writing);
    splitter->addWidget(showing);
    splitter->setStretchFactor(0, 3);
    splitter->setStretchFactor(1, 1);
    splitter->setChildrenCollapsible(false);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch();
    for (QPushButton* button : { m_save, m_revert, m_close }) {
        button->setAutoDefault(false); // Enter belongs to the editor
        buttons->addWidget(button);
    }
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(m_message);
    layout->addWidget(splitter, 1);
    layout->addLayout(buttons);
}

void AlertRulesDialog::readFile()
{
    m_askedToClose = false;
    const Result<std::optional<QByteArray>> text = readAlertFile(m_alerts.rulesFile());
    m_editor->setReadOnly(!text || !isUtf8(text->value_or(QByteArray())));
    if (!text)
        return m_message->showError(text.error());
    m_isTemplate = !text->has_value();
    if (m_editor->isReadOnly()) // what cannot be shown as it is must not be saved as something else
        m_message->showMessage(Tone::Warning, tr("This file is not valid UTF-8 and cannot be edited here."));
    else if (m_isTemplate)
        m_message->showMessage(Tone::Info, tr("There is no rules file yet. The default rules are in use."),
            tr("Saving creates the file. The examples have no effect until you uncomment them."));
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
    QList<FamilyFileFault> marks;
    m_faults->clear();
    const auto add = [this](const AlertFileFault& fault, const QString& icon) {
        auto* item
            = new QListWidgetItem(themedIcon(icon), tr("Line %1: %2").arg(fault.line).arg(fault.message), m_faults);
        item->setData(ruleLineRole, fault.line);
        item->setToolTip(plainTip(item->text()));
    };
    for (const AlertFileFault& fault : contents.faults + contents.filterErrors) {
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
    m_preview->setEnabled(marks.isEmpty());
    if (marks.isEmpty())
        m_alerts.preview(contents.rules);
    else
        m_previewTitle->setText(tr("Fix the errors to see the preview."));
    updateButtons();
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
    m_preview->clear();
    for (const Notice& notice : notices) {
        auto* item = new QTreeWidgetItem(
            m_preview, { notice.rules.join(QStringLiteral(", ")), notice.cause, locale().toString(notice.keyCount) });
        item->setToolTip(1, plainTip(notice.cause));
        item->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
    }
    m_previewTitle->setText(m_isBlind ? tr("The preview is unavailable because the locks cannot be read.")
            : notices.isEmpty()
            ? tr("No alerts would fire now.")
            : tr("%Ln alerts would fire if these conditions persist:", nullptr, int(notices.size())));
}

void AlertRulesDialog::save()
{
    check();
    if (!m_save->isEnabled())
        return;
    Status saved = makeFolderOf(m_alerts.rulesFile());
    if (saved)
        saved = saveFile(m_alerts.rulesFile(), m_editor->toPlainText().toUtf8());
    if (!saved)
        return m_message->showError(saved.error());
    m_editor->document()->setModified(false);
    m_isTemplate = false;
    m_message->showMessage(Tone::Positive, tr("Saved. The rules are now active."));
    updateButtons();
}

void AlertRulesDialog::updateButtons()
{
    const bool isModified = m_editor->document()->isModified();
    m_save->setEnabled((isModified || m_isTemplate) && m_editor->faults().isEmpty() && !m_editor->isReadOnly());
    m_revert->setEnabled(isModified);
}

void AlertRulesDialog::reject()
{
    if (m_editor->document()->isModified() && !m_askedToClose) {
        m_askedToClose = true;
        return m_message->showMessage(Tone::Warning, tr("You have unsaved changes."),
            tr("Click Save to keep them, or close again to discard them."));
    }
    QDialog::reject();
}

} // namespace lockscope
