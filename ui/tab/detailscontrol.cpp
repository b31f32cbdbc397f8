// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/detailscontrol.h"

#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaindialog.h"
#include "lockdetails/lockcopy.h"
#include "lockdetails/lockdetailspanel.h"
#include "lockdetails/valueviewer.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "past/recordingkeeper.h"
#include "tab/lockshare.h"
#include "tab/pagelist.h"
#include "tab/tablecontrol.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLayout>
#include <QMenu>

namespace lockscope {

namespace {

constexpr qsizetype mostPromptlyShownLocks = 20;
constexpr Milliseconds largeSelectionRest { 250 };
constexpr Milliseconds selectionRefreshInterval { 1000 };

} // namespace

DetailsControl::DetailsControl(
    const WindowContext& context, const Connector& connector, TableControl& table, const RecordingKeeper& recordings)
    : QObject(context.window)
    , m_context(context)
    , m_table(table)
    , m_recordings(recordings)
    , m_share(new LockShare(context.session, connector, context.auditFile, context.notice, this))
    , m_copyMenu(new QMenu(tr("&Copy as"), context.window))
    , m_panel(makePanel())
{
    wireActions();
    wireCopying();
    wireSelection();
    connect(m_panel, &LockDetailsPanel::lockChanged, this, &DetailsControl::updateActions);
    connect(&context.session, &Session::statusChanged, this, &DetailsControl::updateActions);
    // Beside a search, the details would be mistaken for its result.
    connect(table.filterBar(), &FilterBar::filterChanged, this, [this](const LockFilter& filter) {
        if (const std::optional<LockRecord>& lock = m_panel->lock();
            lock && filter.errors().isEmpty() && !filter.accepts(*lock, m_table.model()->now()))
            m_panel->showNothing();
    });
}

LockDetailsPanel* DetailsControl::makePanel()
{
    const auto action = [this](ActionId id) { return m_context.registry.action(id); };
    for (const ActionId id : { ActionId::CopyKey, ActionId::CopyToken, ActionId::CopyJson, ActionId::CopyRedisCli,
             ActionId::CopyLink, ActionId::CopyNote })
        m_copyMenu->addAction(action(id));
    return new LockDetailsPanel(m_context.session, m_context.settings,
        { action(ActionId::Look), action(ActionId::CopyToken), action(ActionId::ShowValue),
            action(ActionId::ShowHolder), m_copyMenu },
        m_context.window);
}

template <typename Function> void DetailsControl::withLock(ActionId id, Function text)
{
    connect(m_context.registry.action(id), &QAction::triggered, this, [this, text] {
        if (const std::optional<LockRecord>& shown = m_panel->lock())
            text(*shown);
    });
}

void DetailsControl::wireActions()
{
    connect(m_context.registry.action(ActionId::Look), &QAction::triggered, m_panel, &LockDetailsPanel::look);
    withLock(ActionId::Why, [this](const LockRecord& lock) { explain(lock); });
    connect(m_context.registry.action(ActionId::ShowValue), &QAction::triggered, this, &DetailsControl::openValue);
    withLock(ActionId::ShowHolder, [this](const LockRecord& lock) {
        if (lock.hasToken)
            m_table.showAllOf(lock);
    });
}

void DetailsControl::wireCopying()
{
    withLock(ActionId::CopyKey, [this](const LockRecord& lock) {
        if (m_table.selectedLocks().size() > 1)
            m_table.view()->copyKeys();
        else
            copyBytes(lock.key);
    });
    withLock(ActionId::CopyToken, [](const LockRecord& lock) { copyBytes(presentable(lock).token); });
    withLock(ActionId::CopyJson, [this](const LockRecord& lock) {
        copyText(lockJsonText(presentable(lock), m_context.session.status(), SystemClock::instance()));
    });
    // What only works with host and token says that they are hidden.
    const auto copyWhole = [this](ActionId id, auto text) {
        withLock(id, [text](const LockRecord& lock) {
            if (Presentation::isOn())
                copyText(tr("Tokens and hosts are hidden in presentation mode."));
            else
                text(lock);
        });
    };
    copyWhole(ActionId::CopyRedisCli,
        [this](const LockRecord& lock) { copyText(lockRedisCliText(lock, m_context.session.status())); });
    copyWhole(ActionId::CopyLink, [this](const LockRecord& lock) { m_share->copyLink(lock); });
    copyWhole(ActionId::CopyNote, [this](const LockRecord& lock) { m_share->copyNote(lock, m_recordings.file()); });
}

// The list can report a change on every frame, and reading 10,000 selected rows takes milliseconds.
void DetailsControl::wireSelection()
{
    m_nextSelection.setSingleShot(true);
    connect(&m_nextSelection, &QTimer::timeout, this, &DetailsControl::showSelection);
    const auto schedule = [this] {
        const auto rested = std::chrono::duration_cast<Milliseconds>(steadyNow() - m_selectionShownAt);
        const Milliseconds rest = m_selectedCount > mostPromptlyShownLocks ? largeSelectionRest : Milliseconds(0);
        m_nextSelection.start(std::max(rest - rested, Milliseconds(0)));
    };
    connect(&m_table, &TableControl::selectionChanged, this, schedule);
    connect(m_table.view(), &LockTableView::currentLockChanged, this, schedule);
}

void DetailsControl::showSelection()
{
    const LockSubject selection = m_table.selection();
    m_selectedCount = selection.locks.size();
    m_selectionShownAt = steadyNow();

    // The current row stays where the user has deselected it, but the card describes what is still selected.
    const SharedLock only = m_selectedCount == 1 ? selection.locks.constFirst().hold : SharedLock();
    const std::optional<LockRecord>& shown = m_panel->lock();
    const bool isOtherLock = only && shown && (shown->key != only->key || shown->database != only->database);
    if (isOtherLock && m_table.model()->record(only->id))
        m_panel->showLock(*m_table.model()->record(only->id));
    m_panel->setSelection(selection);

    // The evidence of the selected holds changes without a signal.
    if (m_selectedCount > 0)
        m_nextSelection.start(selectionRefreshInterval);
}

void DetailsControl::updateActions()
{
    const std::optional<LockRecord>& lock = m_panel->lock();
    const bool isShown = lock.has_value();
    const bool isPresent = isShown && !m_context.session.past();
    const auto enable = [this](std::initializer_list<ActionId> ids, bool enabled) {
        for (const ActionId id : ids)
            m_context.registry.action(id)->setEnabled(enabled);
    };
    enable({ ActionId::Why, ActionId::CopyKey, ActionId::CopyLink }, isShown);
    // They would say what is no more.
    enable({ ActionId::CopyJson, ActionId::CopyRedisCli, ActionId::CopyNote }, isPresent);
    enable({ ActionId::ShowLockHistory }, lock.has_value());
    enable({ ActionId::CopyToken, ActionId::ShowHolder }, isShown && lock->hasToken);
    enable({ ActionId::Look, ActionId::ShowValue }, isPresent && m_context.session.status().link == LinkState::Ready);
}

void DetailsControl::explain(const LockRecord& record)
{
    constexpr int longestKey = 200;
    const LockRecord lock = presentable(record);
    const SteadyTime now = m_context.session.clock().now();
    const QString state = m_panel->isGone() ? tr("The lock is no longer held. This was its last state.") : QString();
    QStringList paragraphs { displayText(lock.key, longestKey), state };
    paragraphs += lockWhyText(lock, m_context.session.shownStatus().link, now).split(u'\n');
    paragraphs += suspicionText(lock, now).split(u'\n');
    paragraphs.removeAll(QString());
    paragraphs.removeDuplicates();

    QDialog* dialog = makePlainDialog(QStringLiteral("whyDialog"), tr("Why this state?"), m_context.window);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    dialog->layout()->addWidget(headingLabel(tr("State: %1").arg(lockStanding(lock).word), dialog));
    dialog->layout()->addWidget(textLabel(paragraphs.join(u"\n\n"), dialog));
    dialog->layout()->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(&Presentation::instance(), &Presentation::changed, dialog, &QDialog::reject);
    dialog->resize(480, dialog->layout()->totalHeightForWidth(480));
    dialog->open();
}

void DetailsControl::openValue()
{
    Deployment* deployment = m_context.session.deployment();
    const std::optional<LockRecord>& shown = m_panel->lock();
    if (!deployment || !shown)
        return;
    auto* viewer = new ValueViewer(deployment, shown->key, m_context.window, shown->database,
        shown->extras->votes ? QString() : m_context.session.status().nodeName(shown->node));
    viewer->setAttribute(Qt::WA_DeleteOnClose);
    // Its value is that of this server, and must not stand there under the name of the next one.
    connect(&m_context.session, &Session::deploymentChanged, viewer, &QWidget::close);
    viewer->show();
}

} // namespace lockscope
