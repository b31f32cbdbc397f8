// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/pagesubject.h"

#include "common/lockactionbar.h"
#include "lockdetails/lockdetailspanel.h"
#include "locks/renewedtoken.h"
#include "locktable/locktablemodel.h"
#include "story/currenthold.h"
#include "story/storypage.h"
#include "tab/pagelist.h"
#include "tab/subjectholds.h"
#include "tab/tablecontrol.h"

#include <QStackedWidget>

namespace lockscope {

namespace {

/// In the past, the history of a lock has neither a card nor buttons, but is still about that lock.
LockSubject subjectOfPastHistory(const PageList& pages)
{
    if (pages.current() != ActionId::ShowHistory)
        return {};

    const auto* page = qobject_cast<StoryPage*>(pages.page(ActionId::ShowHistory));
    const std::optional<LockSubject::Lock> lock = page ? page->currentHold()->lock() : std::nullopt;
    return lock ? LockSubject { .locks = { { lock->key, lock->database } }, .mostReleased = 0 } : LockSubject();
}

} // namespace

PageSubject::PageSubject(const WindowContext& context, const TableControl& table, const LockDetailsPanel& details)
    : QObject(context.window)
    , m_context(context)
    , m_table(table)
    , m_details(details)
{
    connect(&context.pages, &PageList::currentChanged, this, &PageSubject::changed);
    connect(&table, &TableControl::selectionChanged, this, &PageSubject::changed);
    connect(&details, &LockDetailsPanel::lockChanged, this, &PageSubject::changed);
}

void PageSubject::noteChange() { QMetaObject::invokeMethod(this, &PageSubject::changed, Qt::QueuedConnection); }

bool PageSubject::isList() const { return m_context.pages.current() == ActionId::FocusTable; }

LockSubject PageSubject::all() const
{
    if (!isList()) {
        const LockActionBar* bar = LockActionBar::selectedIn(*m_context.pages.stack());
        return bar ? bar->subject() : subjectOfPastHistory(m_context.pages);
    }

    if (LockSubject subject = m_table.selection(); !subject.locks.isEmpty())
        return subject;

    // The card stays with a lock that has ended.
    const std::optional<LockRecord>& shown = m_details.lock();
    return shown ? LockSubject { .locks = { { shown->key, shown->database } } } : LockSubject();
}

std::optional<SubjectLock> PageSubject::one() const
{
    const LockSubject subject = all();
    const bool isOfEarlierServer = subject.deployment != 0 && subject.deployment != deploymentTagOf(*this);
    if (subject.locks.isEmpty() || isOfEarlierServer)
        return std::nullopt;

    if (const std::optional<LockRecord>& shown = m_details.lock(); shown && isList()) {
        for (const LockSubject::Lock& lock : subject.locks) {
            if (lock.key == shown->key && lock.database == shown->database)
                return SubjectLock { *shown, true, m_details.isGone(), lock.hold };
        }
    }
    return resolve(subject.locks.constFirst());
}

SubjectLock PageSubject::resolve(const LockSubject::Lock& lock) const
{
    const LockTableModel& model = *m_table.model();
    LockSubject found { .locks = { lock } };
    findRecordedHolds(model, found);
    if (const SharedLock hold = findTracedHolds(model, found) ? found.locks.value(0).hold : SharedLock()) {
        const LockRecord* row = hold->id.isValid() ? model.record(hold->id) : nullptr;
        const bool isHeld = row && row->key == hold->key && continuesToken(*hold, *row);
        return { isHeld ? *row : *hold, true, hold->id.isValid() && !isHeld, hold };
    }

    // The page does not show the present holder, so only the location of the key comes from the list.
    const LockRecord listed = locksOfSubject(model, { .locks = { lock } }).value(0);
    LockRecord record;
    record.key = lock.key;
    record.database = lock.database;
    record.node = listed.node;
    record.type = listed.key.isEmpty() ? KeyType::Other : listed.type;
    record.hasToken = false;
    return { record };
}

PageSubject::Summary PageSubject::summary() const
{
    if (isList()) {
        const std::optional<LockRecord>& shown = m_details.lock();
        const bool canRelease = m_table.hasLiveSelection() || m_details.unlisted();
        return shown ? Summary { shown->key, shown->database, true, shown->hasToken, canRelease }
                     : Summary { .canRelease = canRelease };
    }

    const LockSubject subject = all();
    if (subject.locks.isEmpty())
        return {};

    const LockSubject::Lock& lock = subject.locks.constFirst();
    const bool canRelease = subject.mostReleased != 0;
    const bool hasFingerprint = !lock.tracedTokens.isEmpty() || (lock.recordedToken != 0 && canRelease);
    return { lock.key, lock.database, lock.hold || hasFingerprint, lock.hold ? lock.hold->hasToken : hasFingerprint,
        canRelease };
}

} // namespace lockscope
