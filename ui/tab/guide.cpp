// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/guide.h"

#include "assessment/holdidentity.h"
#include "base/async/workerpool.h"
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "connections/connector.h"
#include "connections/kubeaccess.h"
#include "connections/savedconnections.h"
#include "deployment/search/filtersearch.h"
#include "deployment/search/similarnames.h"
#include "jump/jumpdialog.h"
#include "lockdetails/lockdetailspanel.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/selectedholds.h"
#include "operations/inspect/inspectionrecord.h"
#include "tab/tablecontrol.h"
#include "table/filterterms.h"

#include <QPushButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestGuideText = 120;
constexpr auto unlistedPause = 1s;
constexpr auto quietPatience = 1s; // before somebody is told that he waits for the server
constexpr size_t mostSearched = 10'000; // a frame must not wait for it

DatabaseChoice databaseOf(const LockLink& link, const SavedConnection& connection)
{
    const bool isOwn = connection.specs.first().database == link.database;
    return isOwn ? DatabaseChoice() : DatabaseChoice { false, { link.database } };
}

} // namespace

Guide::Guide(const Session& session, Connector& connector, TableControl& table, LockDetailsPanel& details,
    MessageStrip& notice, MessageStrip& question, QWidget* window)
    : QObject(window)
    , m_session(session)
    , m_connector(connector)
    , m_table(table)
    , m_details(details)
    , m_notice(notice)
    , m_window(window)
    , m_question(question)
{
    m_question.setObjectName(QStringLiteral("linkQuestion"));
    connect(m_question.addButton(tr("C&onnect")), &QPushButton::clicked, this, [this] {
        m_question.clear();
        if (const std::optional<LockLink> link = std::exchange(m_asked, {}))
            connectLinked(*link);
    });
    connect(m_question.addButton(tr("&No")), &QPushButton::clicked, this, [this] {
        m_question.clear();
        m_asked.reset();
    });
    m_refresh.setInterval(unlistedPause);
    connect(&m_refresh, &QTimer::timeout, this, &Guide::refreshUnlisted);
    connect(&session, &Session::statusChanged, this, &Guide::goOn);
    connect(&session, &Session::deploymentChanged, this, &Guide::arrive);
    connect(table.view(), &LockTableView::currentLockChanged, this, [this](LockId id) {
        // Somebody has chosen another one meanwhile.
        if (id.isValid())
            m_wanted = {};
    });
    connect(table.model(), &LockTableModel::structureChanged, this, &Guide::selectWanted);
    // The answer for an earlier text or row must not replace what the user has chosen since.
    const auto abandon = [this] {
        m_sought.clear();
        endSearch();
    };
    connect(table.view(), &LockTableView::rowChosen, this, abandon);
    connect(table.filterBar(), &FilterBar::filterChanged, this, [this, abandon] {
        if (m_mayBeName)
            abandon();
    });
}

void Guide::ask(const JumpScope& scope)
{
    auto* dialog = deletedOnClose(new JumpDialog(scope.places, scope.tabs, m_window));
    connect(dialog, &JumpDialog::linkChosen, this, [this, openElsewhere = scope.openLink](const QString& text) {
        const Result<LockLink> link = parseLockLink(text);
        if (!link)
            m_notice.showError(link.error());
        else
            openElsewhere(*link);
    });
    dialog->open();
}

void Guide::showTyped()
{
    const LockTableModel* model = m_table.model();
    const QString typed = m_table.filterBar()->text().trimmed();
    const auto firstRow = int(model->rows().firstResultRow());
    if (typed.isEmpty())
        return m_table.view()->setFocus(Qt::OtherFocusReason);

    const LockRecord* first = model->recordAt(firstRow);
    if (first && !model->isGhost(firstRow) && !model->isArranging()) {
        if (m_table.hasLiveSelection())
            return m_table.view()->setFocus(Qt::OtherFocusReason);
        if (!namesAnotherKey(typed, first->key))
            return showLock(first->id);
        m_table.view()->setFocus(Qt::MouseFocusReason); // any other reason makes the first row current
    }

    if (queryOfFilter(typed) || !LockFilter::parse(typed).errors().isEmpty()) {
        showKey(readingsOf(typed.toUtf8()));
        m_mayBeName = true;
    }
}

void Guide::showLock(LockId id)
{
    const LockRecord* lock = m_table.model()->record(id);
    if (!lock)
        return;
    // First, because the focus can make a row current, which cancels the request.
    m_table.view()->setFocus(Qt::OtherFocusReason);
    m_wanted = id;
    m_isFollowing = false;
    // A filter hides it, or it shares a row with others that come and go: its own word shows it.
    const QByteArray key = lock->key;
    m_table.model()->reveal({ id });
    if (m_table.model()->rowOf(id) < 0)
        m_table.filterBar()->setText(exactKeyTerm(key));
    selectWanted();
}

LockId Guide::nextHold(const std::vector<SharedLock>& changed) const
{
    const std::optional<LockRecord>& shown = m_details.lock();
    const SelectedHolds& selected = m_table.view()->selectedHolds();
    if (!shown || changed.size() > mostSearched || selected.lockRows().size() > 1 || !selected.groupRows().isEmpty())
        return {};
    const auto next = std::ranges::find_if(changed, [&shown](const SharedLock& lock) {
        return lock->id != shown->id && lock->key == shown->key && lock->database == shown->database;
    });
    return next == changed.end() ? LockId() : (*next)->id;
}

void Guide::follow(LockId id)
{
    m_wanted = id;
    m_isFollowing = true;
    selectWanted();
}

void Guide::selectWanted()
{
    if (!m_wanted.isValid() || m_table.model()->rowOf(m_wanted) < 0)
        return;
    // The user may have chosen something else meanwhile.
    const std::optional<LockRecord>& shown = m_details.lock();
    if (const LockRecord* next = m_table.model()->record(m_wanted);
        m_isFollowing && (!next || !shown || shown->key != next->key)) {
        m_wanted = {};
        return;
    }
    if (std::exchange(m_isFollowing, false))
        return m_table.view()->followLock(std::exchange(m_wanted, {}));
    m_table.view()->selectLock(std::exchange(m_wanted, {}));
    m_table.view()->setFocus(Qt::OtherFocusReason);
    Q_EMIT led();
}

void Guide::showKey(const QByteArrayList& readings, int database)
{
    m_sought = readings;
    m_database = database;
    m_mayBeName = false;
    m_wanted = {};
    ++m_visit;
    goOn();
    // Whoever waits for a server must know that, and for what.
    QTimer::singleShot(quietPatience, this, [this, key = readings.first(), visit = m_visit] {
        if (visit != m_visit || !m_session.deployment())
            return;
        m_notice.showMessage(Tone::Info,
            tr("Lockscope will look up %1 when the server responds.").arg(displayText(key, longestGuideText)));
        m_isWaitingTold = true;
    });
}

/// What was sought is found, or surely not there, or not wanted any more.
void Guide::endSearch()
{
    ++m_visit;
    if (std::exchange(m_isWaitingTold, false))
        m_notice.clear();
}

void Guide::goOn()
{
    if (m_sought.isEmpty() || !m_session.deployment() || m_session.status().link != LinkState::Ready)
        return;
    const QByteArrayList readings = std::exchange(m_sought, {});
    findRow(readings, [this, readings](LockId id) {
        if (!id.isValid())
            return isShortKey(readings.first()) ? lookForWholeKey(readings.first()) : look(readings);
        endSearch();
        showLock(id);
    });
}

/// In a worker; `found` is told an invalid id where the list has none of these keys.
void Guide::findRow(const QByteArrayList& readings, std::function<void(LockId)> found)
{
    LockSearch search = m_table.model()->search(displayText(readings.first()));
    search.limit = 1;
    runInPool<LockSearch>(this, std::move(search), searchLocks,
        [this, readings, found = std::move(found), visit = m_visit](const LockSearch& done) {
            if (visit != m_visit)
                return;
            const SharedLock lock = done.locks.empty() ? SharedLock() : done.locks.front();
            const bool isKey = lock && (readings.contains(lock->key) || isShortKeyOf(readings.first(), lock->key));
            const bool isIt = isKey && (m_database < 0 || lock->database == m_database);
            found(isIt ? lock->id : LockId());
        });
}

/// A link can arrive before the first scan has ended, and its key may be in no list.
void Guide::lookForWholeKey(const QByteArray& shortKey)
{
    if (!m_session.deployment())
        return;
    onFinished(m_session.deployment()->findKeys({ shortKey, LockQuery::Kind::Key }, shortKeySearchLimit), this,
        [this, shortKey, visit = m_visit](const Result<FoundKeys>& found) {
            if (visit != m_visit)
                return;
            if (found && !found->matches.isEmpty()) {
                m_sought = { found->matches.first().key };
                return m_sought.first() == shortKey ? look(std::exchange(m_sought, {})) : goOn();
            }
            if (found && found->isComplete)
                return look({ shortKey });
            endSearch();
            m_notice.showMessage(Tone::Warning,
                tr("Lockscope could not scan all keys for %1. Search for the whole key instead.")
                    .arg(displayText(shortKey, longestGuideText)));
        });
}

/// What the server says of the first of these keys that it has.
void Guide::look(const QByteArrayList& readings)
{
    if (!m_session.deployment())
        return;
    onFinished(m_session.deployment()->inspect({ readings.first(), { m_database, {} } }), this,
        [this, readings, visit = m_visit](const Result<LockInspection>& seen) {
            if (visit != m_visit)
                return;
            if (!seen && isNoAnswer(seen.error())) {
                m_sought = readings;
                return;
            }
            if (!(seen && seen->exists) && readings.size() > 1)
                return look(readings.sliced(1));
            endSearch();
            if (seen && seen->exists)
                return showUnlisted(*seen);
            if (!seen)
                m_notice.showError(seen.error());
            else if (!m_mayBeName)
                showMissing(readings.first(), seen->database);
        });
}

void Guide::showMissing(const QByteArray& key, qint32 database)
{
    const QString text = tr("%1 is not held.").arg(displayText(key, longestGuideText));
    m_notice.showMessage(Tone::Neutral, text, tr("The key does not exist on the server."));
    if (!m_session.deployment())
        return;

    findSimilarNames(
        *m_session.deployment(), { key, database }, this, [this, text, visit = m_visit](const QStringList& lines) {
            const bool isStillShown = visit == m_visit && !m_notice.isHidden() && m_notice.text() == text;
            if (isStillShown && !lines.isEmpty())
                m_notice.showMessage(Tone::Info, text,
                    tr("The key does not exist, but these keys have a similar name: %1").arg(lines.join(u"; ")));
        });
}

void Guide::showUnlisted(const LockInspection& seen)
{
    // What is selected is what is acted on: it must not be another lock than the one that is shown.
    const LockRecord lock = recordOf(seen);
    LockTableView* view = m_table.view();
    const ExtraRow* row = m_table.model()->rows().extraAt(view->currentIndex().row());
    if (!row || row->match.key != lock.key || row->match.database != lock.database)
        view->selectionModel()->clear();
    if (!view->hasLiveSelection())
        view->selectedHolds().setRowless(lock);
    m_details.showLock(lock);
    m_isListRead = false;
    m_refresh.start();
    Q_EMIT led();
}

void Guide::refreshUnlisted()
{
    const std::optional<LockRecord>& shown = m_details.lock();
    if (!shown || shown->id.isValid() || !m_session.deployment())
        return m_refresh.stop();
    // The first pass may have brought its row while the server was asked.
    if (m_session.status().completeness.complete && !std::exchange(m_isListRead, true))
        findRow({ shown->key }, [this](LockId id) {
            if (id.isValid() && m_details.unlisted())
                follow(id);
        });
    onFinished(m_session.deployment()->inspect({ shown->key, { shown->database, {} } }), this,
        [this, key = shown->key](const Result<LockInspection>& seen) {
            const std::optional<LockRecord>& now = m_details.lock();
            if (!now || now->id.isValid() || now->key != key)
                return;
            LockRecord record = seen ? recordOf(*seen) : *now;
            if (!seen) {
                record.state = LockState::Stale;
            } else if (record.acquiredAt == unknownTime && now->token == record.token) {
                // A counter can have the same value at every read, however often it changes in between.
                if (record.hasDeadline() || identifiesHold(tokenScopeOf(record.token, record.type, record.family)))
                    record.firstSeen = now->firstSeen;
                record.setIdleSeconds(now->idleSeconds());
            }
            m_details.updateLock(seen && !seen->exists ? nullptr : &record);
        });
}

void Guide::openLink(const LockLink& link, Environment environment)
{
    m_environment = link.isProduction ? Environment::Production : environment;
    m_question.clear();
    m_asked.reset();
    if (m_session.deployment() && leadsTo(link, m_connector.choice().masters())) {
        if (link.isProduction && m_connector.choice().environment != Environment::Production) {
            m_leading = link;
            return m_connector.protect();
        }
        if (!link.key.isEmpty())
            showKey({ link.key }, link.database);
        return;
    }
    SavedConnections saved;
    saved.connections = m_connector.savedConnections();
    if (savedFor(link, saved))
        return connectLinked(link);
    // A link must not start kubectl, and with it a relay, in a cluster of its author's choice.
    if (std::ranges::any_of(
            link.servers, [](const ConnectionSpec& spec) { return kubeTargetOf(spec.endpoint()).has_value(); }))
        return m_connector.refuseLink(link.serversText());
    m_asked = link;
    m_question.showMessage(Tone::Warning, tr("This link connects to %1.").arg(link.serversText()),
        tr("The server is not one of your saved connections. Connect only if you trust the source of the link."));
}

void Guide::connectLinked(const LockLink& link)
{
    SavedConnections saved;
    saved.connections = m_connector.savedConnections();
    SavedConnection connection;
    connection.specs = link.servers;
    connection.passwordSource = PasswordSource::None;
    if (const SavedConnection* known = savedFor(link, saved))
        connection = *known;
    connection.environment = stricterOf(connection.environment, m_environment);
    m_leading = link;
    m_connector.changeTo(connection, databaseOf(link, connection));
}

/// Another server: what was sought belongs to the one before, unless a link has led here.
void Guide::arrive()
{
    if (!m_session.deployment())
        return;
    m_sought.clear();
    m_wanted = {};
    ++m_visit;
    const std::optional<LockLink> link = std::exchange(m_leading, {});
    if (link && !link->key.isEmpty() && leadsTo(*link, m_connector.choice().masters()))
        showKey({ link->key }, link->database);
}

} // namespace lockscope
