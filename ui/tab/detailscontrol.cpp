// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/detailscontrol.h"

#include "base/async/singleshot.h"
#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "lockdetails/lockcopy.h"
#include "lockdetails/lockdetailspanel.h"
#include "lockdetails/valueviewer.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "past/recordingkeeper.h"
#include "tab/lockshare.h"
#include "tab/pagesubject.h"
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
/// The card of a selection takes time for each lock, so that of many locks follows their evidence less often.
constexpr Milliseconds selectionRefreshPerLock { 5 };
constexpr Milliseconds longestSelectionRefreshInterval { 10'000 };

/// The other actions need only the key.
bool describesHold(ActionId id)
{
    return id != ActionId::ShowValue && id != ActionId::CopyLink && id != ActionId::CopyRedisCli;
}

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
    , m_subject(new PageSubject(context, table, *m_panel))
{
    wireActions();
    wireCopying();
    wireSelection();
    connect(m_subject, &PageSubject::changed, this, &DetailsControl::updateActions);
    connect(&context.session, &Session::statusChanged, this, &DetailsControl::updateActions);
    // Beside a search, the details would be mistaken for its result.
    connect(&table, &TableControl::searchResultDeselected, m_panel, &LockDetailsPanel::showNothing);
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

template <typename Function> void DetailsControl::withLock(ActionId id, Function use)
{
    connect(m_context.registry.action(id), &QAction::triggered, this, [this, id, use] {
        const std::optional<SubjectLock> lock = m_subject->one();
        if (lock && (lock->hasHold || !describesHold(id)))
            use(*lock);
        else
            m_context.notice.showMessage(Tone::Info, tr("The selected hold was not found in the lock list."));
    });
}

void DetailsControl::wireActions()
{
    connect(m_context.registry.action(ActionId::Look), &QAction::triggered, m_panel, &LockDetailsPanel::look);
    withLock(ActionId::Why, [this](const SubjectLock& lock) { explain(lock); });
    withLock(ActionId::ShowValue, [this](const SubjectLock& lock) { openValue(lock); });
    connect(m_context.registry.action(ActionId::ShowHolder), &QAction::triggered, this, &DetailsControl::showHolder);
}

void DetailsControl::showHolder()
{
    if (m_subject->isList() && m_table.showHolderOfGroup())
        return;

    const std::optional<SubjectLock> lock = m_subject->one();
    if (!lock || !lock->hasHold)
        m_context.notice.showMessage(Tone::Info, tr("The selected hold was not found in the lock list."));
    else if (lock->record.hasToken)
        m_table.showAllOf(lock->record);
}

void DetailsControl::copyKeys() const
{
    QStringList keys;
    for (const LockSubject subject = m_subject->all(); const LockSubject::Lock& lock : subject.locks)
        keys += pasteableText(lock.key);
    if (!keys.isEmpty())
        copyText(keys.join(u'\n'));
}

void DetailsControl::wireCopying()
{
    connect(m_context.registry.action(ActionId::CopyKey), &QAction::triggered, this, &DetailsControl::copyKeys);
    withLock(ActionId::CopyToken, [](const SubjectLock& lock) { copyBytes(presentable(lock.record).token); });
    withLock(ActionId::CopyJson, [this](const SubjectLock& lock) {
        copyText(lockJsonText(presentable(lock.record), m_context.session.status(), SystemClock::instance()));
    });

    // These texts are useless without the host and the token.
    const auto copyWhole = [this](ActionId id, auto copy) {
        withLock(id, [copy](const SubjectLock& lock) {
            if (Presentation::isOn())
                copyText(tr("Tokens and hosts are hidden in presentation mode."));
            else
                copy(lock);
        });
    };
    // The commands include a release, which must not pass to the next holder.
    copyWhole(ActionId::CopyRedisCli, [this](const SubjectLock& lock) {
        copyText(lockRedisCliText(lock.selected ? *lock.selected : lock.record, m_context.session.status()));
    });
    copyWhole(ActionId::CopyLink, [this](const SubjectLock& lock) { m_share->copyLink(lock.record); });
    copyWhole(
        ActionId::CopyNote, [this](const SubjectLock& lock) { m_share->copyNote(lock.record, m_recordings.file()); });
}

// The list can report a change on every frame, and reading 10,000 selected rows takes milliseconds.
void DetailsControl::wireSelection()
{
    setUpSingleShot(m_nextSelection, this, &DetailsControl::showSelection);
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
        m_nextSelection.start(std::clamp<Milliseconds>(
            m_selectedCount * selectionRefreshPerLock, selectionRefreshInterval, longestSelectionRefreshInterval));
}

void DetailsControl::updateActions()
{
    const PageSubject::Summary lock = m_subject->summary();
    const bool isPresent = lock.key && !m_context.session.past();
    const bool canRead = isPresent && m_context.session.status().link == LinkState::Ready;

    const auto enable = [this](std::initializer_list<ActionId> ids, bool enabled) {
        for (const ActionId id : ids)
            m_context.registry.action(id)->setEnabled(enabled);
    };
    enable({ ActionId::CopyKey, ActionId::CopyLink, ActionId::ShowLockHistory }, lock.key.has_value());
    enable({ ActionId::Why }, lock.hasHold);
    enable({ ActionId::CopyToken }, lock.hasToken);
    const bool hasGroupOfLocks = !lock.key && m_subject->isList() && m_table.hasLiveSelection();
    enable({ ActionId::ShowHolder }, lock.hasToken || hasGroupOfLocks);
    enable({ ActionId::CopyRedisCli }, isPresent);
    enable({ ActionId::CopyJson, ActionId::CopyNote }, isPresent && lock.hasHold);
    enable({ ActionId::ShowValue }, canRead);
    enable({ ActionId::Look }, canRead && m_subject->isList()); // its result appears in the details
}

void DetailsControl::explain(const SubjectLock& shown)
{
    constexpr int longestKey = 200;
    const LockRecord lock = presentable(shown.record);
    const SteadyTime now = m_context.session.clock().now();
    const QString state = shown.isGone ? tr("The lock is no longer held. This was its last state.") : QString();
    QStringList paragraphs { displayText(lock.key, longestKey), state };
    paragraphs += lockWhyText(lock, m_context.session.shownStatus().link, now).split(u'\n');
    paragraphs += suspicionText(lock, now).split(u'\n');
    paragraphs.removeAll(QString());
    paragraphs.removeDuplicates();

    QDialog* dialog = makePlainDialog(QStringLiteral("whyDialog"), tr("Why this state?"), m_context.window);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    dialog->layout()->addWidget(headingLabel(tr("State: %1").arg(lockStanding(lock)), dialog));
    dialog->layout()->addWidget(textLabel(paragraphs.join(u"\n\n"), dialog));
    dialog->layout()->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(&Presentation::instance(), &Presentation::changed, dialog, &QDialog::reject);
    dialog->resize(480, dialog->layout()->totalHeightForWidth(480));
    dialog->open();
}

void DetailsControl::openValue(const SubjectLock& shown)
{
    Deployment* deployment = m_context.session.deployment();
    if (!deployment)
        return;

    const LockRecord& lock = shown.record;
    const bool isOnKnownNode = shown.hasHold && !lock.extras->votes;
    auto* viewer = deletedOnClose(new ValueViewer(deployment, lock.key, m_context.window, lock.database,
        isOnKnownNode ? m_context.session.status().nodeName(lock.node) : QString()));
    // Its value is that of this server, and must not stand there under the name of the next one.
    connect(&m_context.session, &Session::deploymentChanged, viewer, &QWidget::close);
    viewer->show();
}

} // namespace lockscope
