// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/operationcontrol.h"

#include "audit/auditwindow.h"
#include "audit/restoredialog.h"
#include "audit/undooffer.h"
#include "base/text/bytetext.h"
#include "common/nextholders.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "errors/errortext.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/selectedholds.h"
#include "operations/acquiredialog.h"
#include "operations/armdialog.h"
#include "operations/forcereleasecontroller.h"
#include "operations/forcereleasedialog.h"
#include "operations/heldlocks.h"
#include "operations/releasetext.h"
#include "recording/recordedlock.h"
#include "story/currenthold.h"
#include "story/storypage.h"
#include "tab/ownlockcontrol.h"
#include "tab/pagelist.h"
#include "tab/pagesubject.h"
#include "tab/releasemessage.h"
#include "tab/successwatch.h"
#include "tab/tablecontrol.h"

#include <QApplication>
#include <QTimer>

#include <ranges>

namespace lockscope {

namespace {

constexpr int longestActionKey = 80;

using ReleasedNames = QSet<SuccessWatch::Name>;

/// A group stands for the locks that it had when it was selected, which its row no longer tells.
bool mayStandForReleased(const LockTableModel& model, int row, const ReleasedNames& names)
{
    if (const LockRecord* lock = model.recordAt(row))
        return names.contains({ lock->database, lock->key });
    if (const ExtraRow* extra = model.rows().extraAt(row))
        return names.contains({ extra->match.database, extra->match.key });

    return model.rows().groupAt(row) || model.rows().restAt(row);
}

void deselectLocks(const TableControl& table, const ReleasedNames& names)
{
    const LockTableModel& model = *table.model();
    LockTableView& view = *table.view();
    const int current = view.currentIndex().row();

    // In one step, because each change of the selection reads all its rows.
    QItemSelection others;
    for (const QList<int> rows = view.selectedHolds().rows(); const int row : rows) {
        if (row == current || !mayStandForReleased(model, row, names))
            continue;
        const bool continuesRange = !others.isEmpty() && others.constLast().bottom() == row - 1;
        const int top = continuesRange ? others.takeLast().top() : row;
        others.select(model.index(top, 0), model.index(row, lockColumnCount - 1));
    }
    view.selectionModel()->select(others, QItemSelectionModel::Deselect);
    // Commits the change, which the next Shift+click would otherwise undo.
    view.selectionModel()->select(QItemSelection(), QItemSelectionModel::Select);
    if (current >= 0 && mayStandForReleased(model, current, names))
        view.deselectRow(current);

    if (const SharedLock ended = view.selectedHolds().rowless();
        ended && names.contains({ ended->database, ended->key }))
        view.selectedHolds().setRowless({});
}

} // namespace

OperationControl::OperationControl(const WindowContext& context, const PageSubject& subject, HeldLocks& held,
    const TableControl& table, LockDetailsPanel& details)
    : QObject(context.window)
    , m_context(context)
    , m_held(held)
    , m_table(table)
    , m_subject(subject)
    , m_details(details)
    , m_forceRelease(new ForceReleaseController(context.session, context.window))
    , m_ownLocks(new OwnLockControl(context, held, table, details))
    , m_undo(new MessageStrip(context.window))
    , m_success(new SuccessWatch(context.session, context.notice))
{
    connect(&context.notice, &MessageStrip::messageShown, this, [this] { m_success->watch({}); });
    context.pages.addWindow(ActionId::Acquire, [this] { return makeAcquireDialog(); });
    wireReleases();
    wireUndo();
    updateActions();
}

void OperationControl::wireReleases()
{
    connect(m_context.registry.action(ActionId::ForceRelease), &QAction::triggered, this,
        [this] { sendLockRequest(*this, LockRequest::Action::Release, m_subject.all()); });
    connect(&m_subject, &PageSubject::changed, this, &OperationControl::updateActions);
    connect(m_forceRelease, &ForceReleaseController::refusalChanged, this, &OperationControl::updateActions);
    connect(
        m_forceRelease, &ForceReleaseController::finishedUnattended, this, [this](QList<ForceReleaseResult> results) {
            for (ForceReleaseResult& result : results)
                result = m_context.session.trace().nextHolders().named(result);
            m_context.notice.showMessage(
                Tone::Info, tr("Force-release: %1").arg(releaseSummary(results)), releaseResultLines(results));
        });
    connect(m_forceRelease, &ForceReleaseController::failedUnattended, this,
        [this](const Error& error, const QString& locks) {
            m_context.notice.showMessage(Tone::Danger,
                tr("Problem while force-releasing %1: %2").arg(locks, errorMessage(error)), errorHint(error));
        });
}

void OperationControl::release(const LockSubject& subject)
{
    if (subject.locks.isEmpty())
        return;
    const auto recordOf = [](const LockSubject::Lock& lock) {
        return lock.hold ? *lock.hold : recordWithoutHold(lock.key, lock.database);
    };
    const auto locks = subject.locks | std::views::transform(recordOf) | std::ranges::to<QList<LockRecord>>();
    const LockFilter filter = LockFilter::parse(subject.filter);

    const LockSubject selected = m_table.selection();
    m_alternatives = selected.mostReleased == 1 ? m_table.selectedLocks() : QList<LockRecord>();

    const QString refusal = m_forceRelease->refusal();
    if (refusal.isEmpty())
        return m_forceRelease->open(locks, filter);

    const bool canArm = m_context.registry.action(ActionId::ArmWrites)->isEnabled() && !m_context.session.past();
    const auto* question = canArm ? qobject_cast<ArmDialog*>(m_context.pages.open(ActionId::ArmWrites)) : nullptr;
    if (!question)
        return m_context.notice.showMessage(Tone::Info, tr("Force-release is not available."), refusal);
    disconnect(m_afterArming);
    m_afterArming
        = connect(question, &QDialog::accepted, this, [this, locks, filter, question, tag = deploymentTagOf(*this)] {
              const auto open = [this, locks, filter, tag, reason = question->reason()] {
                  if (tag == deploymentTagOf(*this))
                      m_forceRelease->open(locks, filter, reason);
              };
              QMetaObject::invokeMethod(this, open, Qt::QueuedConnection);
          });
}

void OperationControl::acquire(const LockSubject& subject)
{
    if (const QString refusal = m_forceRelease->refusal(); !refusal.isEmpty())
        return m_context.notice.showMessage(Tone::Info, tr("Acquire is not available."), refusal);
    m_toAcquire = subject;
    m_context.pages.open(ActionId::Acquire);
    m_toAcquire.reset();
}

/// In slices, so that a large batch does not block the window.
void OperationControl::noteForced(const QList<ForceReleaseResult>& results, qsizetype first)
{
    constexpr qsizetype slice = 50;
    for (const ForceReleaseResult& result : results.mid(first, slice)) {
        if (result.outcome == ReleaseOutcome::Released)
            m_table.model()->noteForced(result.target.place.database, result.target.key);
    }
    if (first + slice < results.size())
        QTimer::singleShot(1, this, [this, results, first] { noteForced(results, first + slice); });
}

/// Neither the next holder nor the other locks of a broken deadlock must be the target of the next key press.
void OperationControl::deselectReleased(const QList<ForceReleaseResult>& results)
{
    ReleasedNames names;
    for (const ForceReleaseResult& result : results) {
        if (result.outcome == ReleaseOutcome::Released)
            names.insert({ result.target.place.database, result.target.key });
    }
    if (names.isEmpty())
        return;

    // A lock without a row is selected for as long as the details show it.
    if (const std::optional<LockRecord>& shown = m_details.lock();
        shown && !shown->id.isValid() && names.contains({ shown->database, shown->key }))
        m_details.showNothing();

    if (const auto* page = qobject_cast<StoryPage*>(m_context.pages.page(ActionId::ShowHistory))) {
        if (const auto lock = page->currentHold()->lock(); lock && names.contains({ lock->database, lock->key }))
            page->currentHold()->deselect();
    }

    for (const QList<LockRecord> locks = std::exchange(m_alternatives, {}); const LockRecord& lock : locks)
        names.insert({ lock.database, lock.key });
    deselectLocks(m_table, names);
}

void OperationControl::showSuccess(const QString& text, qint32 database, const QByteArray& key)
{
    m_context.notice.showMessage(Tone::Positive, text.arg(displayText(key, longestActionKey)));
    m_success->watch({ { database, key } });
}

void OperationControl::wireUndo()
{
    auto* offer = new UndoOffer(m_context.session, m_context.window, this);
    m_message = new ReleaseMessage(*m_undo, m_context.notice, *offer, m_context.session, this);
    connect(m_forceRelease, &ForceReleaseController::closedAfterRelease, m_message, &ReleaseMessage::follow);
    connect(m_forceRelease, &ForceReleaseController::closedAfterBatch, m_message, &ReleaseMessage::reportBatch);
    connect(m_forceRelease, &ForceReleaseController::followed, m_message, &ReleaseMessage::update);
    connect(m_message, &ReleaseMessage::reportRequested, m_forceRelease, &ForceReleaseController::showReport);

    connect(m_forceRelease, &ForceReleaseController::finished, this,
        [this, offer](const QList<ForceReleaseResult>& results, quint64 selection) {
            noteForced(results, 0);
            deselectReleased(results);
            m_message->startRelease(results);
            offer->offer(results, selection);
            if (auto* audit = qobject_cast<AuditWindow*>(m_context.pages.page(ActionId::ShowAudit)))
                audit->reload();
        });
    connect(offer, &UndoOffer::taken, this, &OperationControl::openRestore);
    connect(m_context.registry.action(ActionId::Undo), &QAction::triggered, this, [this, offer] { undo(*offer); });
}

void OperationControl::undo(UndoOffer& offer)
{
    auto* audit = qobject_cast<AuditWindow*>(m_context.pages.page(ActionId::ShowAudit));
    if (m_context.pages.current() == ActionId::ShowAudit && audit->hasSelectedEntry())
        return audit->restoreSelected();
    if (offer.hasLocks())
        return offer.take();

    audit = qobject_cast<AuditWindow*>(m_context.pages.open(ActionId::ShowAudit));
    audit->message()->showMessage(Tone::Info, tr("Select the entry whose lock you want to restore."));
}

void OperationControl::openRestore(qint64 auditId)
{
    AuditQuery query;
    query.id = auditId;
    auto* book = new AuditBook(m_context.auditFile, this);
    book->entries(query, [this, book, tag = deploymentTagOf(*this)](const Result<QList<AuditEntry>>& entries) {
        book->deleteLater();
        if (tag != deploymentTagOf(*this) || Presentation::isOn())
            return;
        if (!entries)
            return m_context.notice.showError(entries.error());
        if (entries->isEmpty())
            return m_context.notice.showMessage(Tone::Warning, tr("The audit log no longer has this force-release."));

        auto* dialog = deletedOnClose(new RestoreDialog(m_context.session, entries->constFirst(), m_context.window));
        connect(&m_context.session, &Session::deploymentChanged, dialog, &QDialog::reject);
        connect(dialog->message(), &MessageStrip::messageShown, dialog, [this, dialog, entry = entries->constFirst()] {
            if (dialog->message()->tone() != Tone::Positive)
                return;
            dialog->accept();
            if (m_undo->isHidden())
                showSuccess(tr("Restored %1."), entry.database, entry.key);
        });
        dialog->open();
    });
}

void OperationControl::updateActions()
{
    const QString refusal = m_forceRelease->refusal();
    // Why a button is grey must be findable: the reason takes the place of the explanation.
    QAction* release = m_context.registry.action(ActionId::ForceRelease);
    release->setEnabled(refusal.isEmpty() && m_subject.summary().canRelease);
    release->setToolTip(!refusal.isEmpty() ? refusal
            : release->isEnabled()         ? tr("Review and force-release the selected locks (%1)")
                                         .arg(release->shortcut().toString(QKeySequence::NativeText))
                                   : tr("Select a lock first"));
    m_context.registry.action(ActionId::Undo)->setEnabled(m_context.session.deployment() && !m_context.session.past());
    QAction* acquire = m_context.registry.action(ActionId::Acquire);
    acquire->setEnabled(refusal.isEmpty());
    acquire->setToolTip(refusal.isEmpty()
            ? tr("Acquire a lock manually (%1)").arg(acquire->shortcut().toString(QKeySequence::NativeText))
            : refusal);
}

QWidget* OperationControl::makeAcquireDialog()
{
    Deployment* deployment = m_context.session.deployment();
    if (!deployment)
        return nullptr;
    const WatchStatus& status = m_context.session.status();
    const LockSubject::Lock lock
        = (m_toAcquire ? *m_toAcquire : m_subject.all()).locks.value(0, { {}, status.database });
    AcquireDialog::Start start { lock.key, status.databases, lock.database, {}, m_table.model() };
    if (lock.hold) {
        start.hold = seenHoldOf(*lock.hold);
    } else if (const std::optional<SubjectLock> shown = m_subject.one()) {
        // The card stays with a lock that has ended.
        if (shown->record.key == lock.key && shown->record.database == lock.database)
            start.hold = seenHoldOf(shown->record);
    }
    auto* dialog = deletedOnClose(new AcquireDialog(deployment, &m_held, start, m_context.window));
    connect(&m_context.session, &Session::deploymentChanged, dialog, &QObject::deleteLater);
    connect(dialog, &AcquireDialog::acquired, this, [this, dialog](quint64 id) {
        // During a long wait, the user may have returned to the window and selected something else.
        if (dialog->isVisible() && QApplication::activeWindow() != m_context.window->window())
            m_ownLocks->select(id);

        // With a caution, the dialog stays open and says so.
        if (const HeldLock* held = m_held.find(id); held && held->grant.caution.isEmpty())
            showSuccess(tr("Acquired %1."), held->grant.place.database, held->grant.key);
    });
    return dialog;
}

} // namespace lockscope
