// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/acquiredialog.h"

#include "base/durationtext.h"
#include "common/sentacts.h"
#include "common/style/buttonroles.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "errors/errortext.h"
#include "families/ownlockplan.h"
#include "operations/durationedit.h"
#include "operations/keyfield.h"
#include "operations/listedlocks.h"
#include "operations/model/leftovernote.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

constexpr int dialogWidth = 540;
constexpr Milliseconds defaultTtl { 30000 };
constexpr Milliseconds defaultRedlockTtl { 8000 }; // redsync's
constexpr std::chrono::milliseconds acquireTick { 100 };

} // namespace

AcquireDialog::AcquireDialog(Deployment* deployment, HeldLocks* locks, const Start& start, QWidget* parent)
    : QDialog(parent)
    , m_deployment(deployment)
    , m_locks(locks)
    , m_start(start)
    , m_listed(start.list ? new ListedLocks(*start.list, this) : nullptr)
    , m_key(new KeyField(deployment, this))
    , m_database(new QComboBox(this))
    , m_family(new QComboBox(this))
    , m_ttl(new DurationEdit(tr("TTL"), Milliseconds(1), locks->masters() > 1 ? defaultRedlockTtl : defaultTtl, this))
    , m_wait(new DurationEdit(tr("Wait"), Milliseconds(0), Milliseconds(0), this))
    , m_reason(new QLineEdit)
    , m_fence(new QCheckBox(tr("With a &fencing token"), this))
    , m_renew(new QCheckBox(tr("Rene&w automatically until released"), this))
    , m_waiting(new QWidget(this))
    , m_progress(new QProgressBar(m_waiting))
    , m_waited(new QLabel(m_waiting))
    , m_stop(new QPushButton(tr("&Stop waiting"), m_waiting))
    , m_message(new MessageStrip(this))
    , m_acquire(new QPushButton(tr("&Acquire"), this))
    , m_close(new QPushButton(tr("&Close"), this))
    , m_tick(new QTimer(this))
{
    build(start);
    connect(m_key, &KeyField::edited, this, &AcquireDialog::updateButtons);
    connect(m_database, &QComboBox::currentIndexChanged, this, [this] { m_key->setDatabase(place().database); });
    connect(m_acquire, &QPushButton::clicked, this, &AcquireDialog::acquire);
    connect(m_stop, &QPushButton::clicked, this, &AcquireDialog::stopWaiting);
    connect(m_close, &QPushButton::clicked, this, &AcquireDialog::reject);
    connect(m_tick, &QTimer::timeout, this, &AcquireDialog::showProgress);
    updateButtons();
}

void AcquireDialog::build(const Start& start)
{
    setWindowTitle(tr("Acquire a lock"));
    setMinimumWidth(dialogWidth);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(6);
    m_progress->setAccessibleName(tr("Acquiring"));
    m_waited->setTextFormat(Qt::PlainText);
    m_wait->setObjectName(QStringLiteral("wait"));
    m_stop->setAutoDefault(false);
    auto* waiting = flushLayout<QHBoxLayout>(m_waiting);
    auto* progress = addParts(new QVBoxLayout, { m_waited, m_progress });
    addParts(waiting, { { progress, 1 }, m_stop });
    m_waiting->hide();
    buildForm(start);
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(m_acquire, QDialogButtonBox::AcceptRole);
    buttons->addButton(m_close, QDialogButtonBox::RejectRole);
    m_acquire->setDefault(true);
    markPrimary(m_acquire);
    m_close->setAutoDefault(false);
    auto* box = static_cast<QVBoxLayout*>(layout());
    for (QWidget* widget : std::initializer_list<QWidget*> { m_waiting, m_message })
        box->addWidget(widget);
    addParts(box, { boxStretch(), buttons });
}

void AcquireDialog::buildForm(const Start& start)
{
    const int masters = m_locks->masters();
    auto* explanation = new QLabel(masters > 1
            ? tr("Acquires a Redlock on %1 independent masters. A majority must grant the lock "
                 "before the TTL elapses. The lock expires after the TTL.")
                  .arg(masters)
            : tr("Acquires the lock with a new random token if it is free. A plain lock is written with "
                 "SET key token NX PX ttl. The lock expires after the TTL."),
        this);
    makeNote(explanation);
    m_fence->setToolTip(tr("A fencing token is a number that increases each time the lock is acquired. The protected "
                           "resource can use it to reject writes from a previous holder."));
    m_renew->setToolTip(tr("Renews the lock at intervals of one third of its TTL while this window is open. Without "
                           "renewal, the lock expires after its TTL."));
    m_renew->setChecked(true);
    // A search can select a lock in a database that is not watched.
    QList<qint32> databases = start.databases;
    if (!databases.contains(start.database) && start.database >= 0 && (!databases.isEmpty() || start.database != 0))
        databases.append(start.database);
    for (const qint32 database : std::as_const(databases))
        m_database->addItem(QString::number(database), database);
    m_database->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_database->setCurrentIndex(std::max(0, m_database->findData(start.database)));
    m_key->setDatabase(place().database);
    if (!start.key.isEmpty())
        m_key->setKey(start.key);
    m_family->setObjectName(QStringLiteral("family"));
    m_family->setToolTip(
        tr("Most libraries wait for a plain string. Redisson waits only for a lock in its own format."));
    m_family->addItem(tr("Detect automatically"));
    for (const QByteArrayList families = ownLockFamilies(); const QByteArray& family : families)
        m_family->addItem(
            family == "plain" ? tr("plain (redis-py and most other libraries)") : QString::fromLatin1(family), family);
    if (m_listed)
        m_key->completeWith([this](const QByteArray& part) { return m_listed->keysContaining(part); });

    auto* form = new QFormLayout;
    form->addRow(tr("&Key:"), m_key);
    form->addRow(tr("&Database:"), m_database);
    form->addRow(tr("&Library:"), m_family);
    form->addRow(tr("&TTL:"), m_ttl);
    form->addRow(tr("&Maximum wait:"), m_wait);
    form->addRow(tr("&Reason:"), buildReason());
    form->addRow(QString(), m_fence);
    form->addRow(QString(), m_renew);
    showFormRow(form, m_family, masters <= 1);
    showFormRow(form, m_database, databases.size() > 1 || databases.value(0) != 0);
    addParts(new QVBoxLayout(this), { dialogHeading(tr("Acquire a lock"), this), explanation, form });
}

QWidget* AcquireDialog::buildReason()
{
    m_reason->setObjectName(QStringLiteral("reason"));
    m_reason->setAccessibleName(tr("Reason"));
    m_reason->setPlaceholderText(tr("optional, for the audit log"));
    auto* field = new QWidget(this);
    flushLayout<QHBoxLayout>(field)->addWidget(m_reason);
    field->setFocusProxy(m_reason);
    setTabOrder(m_wait, m_reason);
    return field;
}

void AcquireDialog::giveBack(const Result<AcquireGrant>& grant)
{
    if (!grant)
        return closeAbandoned(grant.error());
    if (!m_deployment)
        return deleteLater();

    ReleaseRequest request { grant->key, grant->token, grant->place,
        QStringLiteral("released because the request was canceled") };
    request.leaseEnd = grant->validUntil;
    request.deadline = grant->deadline();
    onFinished(m_deployment->release(request), this, [this](const Result<ReleaseReceipt>& released) {
        if (released)
            deleteLater();
        else
            closeAbandoned(released.error());
    });
}

/// The dialog returns if the lock may remain, because nothing else shows its token.
void AcquireDialog::closeAbandoned(const Error& error)
{
    if (leftoverNoteOf(error).isEmpty())
        return deleteLater();

    m_isAbandoned = false;
    setAttribute(Qt::WA_DeleteOnClose);
    m_message->showError(error);
    show();
    growToFit();
}

void AcquireDialog::reject()
{
    if (!m_busy) {
        QDialog::reject();
        return;
    }
    m_isAbandoned = true;
    setAttribute(Qt::WA_DeleteOnClose, false); // the answer is awaited: what it may bring is given back
    m_locks->sentActs().set(this, {}); // but nobody asks for it any more
    stopWaiting();
    hide();
}

void AcquireDialog::stopWaiting()
{
    m_stop->setEnabled(false);
    if (m_deployment)
        m_deployment->cancelPending();
}

void AcquireDialog::acquire()
{
    m_key->find([this](const std::optional<QByteArray>& key) {
        if (key)
            take(*key);
    });
}

LockLocation AcquireDialog::place() const
{
    return { m_database->count() > 0 ? m_database->currentData().toInt() : -1, {} };
}

void AcquireDialog::take(const QByteArray& key)
{
    if (!m_deployment || m_busy)
        return;
    AcquireRequest request;
    request.key = key;
    request.place = place();
    request.ttl = m_ttl->duration();
    request.wait = m_wait->duration();
    request.fence = m_fence->isChecked();
    request.family = m_family->currentData().toByteArray();
    request.check = LibraryCheck::Refuse;
    const bool isSelectedDatabase = m_database->count() == 0 || request.place.database == m_start.database;
    if (key == m_start.key && isSelectedDatabase)
        request.formerHold = m_start.hold;
    if (!request.formerHold && m_listed)
        request.formerHold = m_listed->holdOf(key, request.place.database);
    request.isAttended = true;
    const OwnLockWish wish {
        .key = key, .family = request.family, .needsString = request.fence, .isRedlock = m_locks->masters() > 1
    };
    m_canWait = planOwnLock(FamilyRegistry::instance(), wish, { .hold = request.formerHold }).has_value();
    const QString reason = m_reason->text().trimmed();
    request.audit = reason.isEmpty() ? QStringLiteral("acquired manually in the window") : reason;
    m_message->clear();
    m_since.start();
    setBusy(true);
    m_locks->beginTaking();
    m_locks->sentActs().set(this, { key });
    onFinished(m_deployment->acquire(request), this, [this](const Result<AcquireGrant>& grant) {
        showAnswer(grant);
        m_locks->sentActs().set(this, {});
        m_locks->endTaking();
    });
}

void AcquireDialog::showAnswer(const Result<AcquireGrant>& grant)
{
    setBusy(false);
    if (m_isAbandoned)
        return giveBack(grant);
    if (grant) {
        Q_EMIT acquired(m_locks->add(*grant, m_renew->isChecked()));
        if (grant->caution.isEmpty())
            return accept();

        m_message->showMessage(Tone::Warning, tr("You hold the lock, but it may not keep the application out."),
            tr("Reason: %1.").arg(grant->caution));
        m_acquire->setEnabled(false);
        m_close->setDefault(true);
        m_close->setFocus();
    } else if (grant.error().kind == ErrorKind::Cancelled) {
        m_message->showMessage(Tone::Info, tr("The wait was canceled. The lock was not acquired."));
    } else if (asksForLibrary(grant.error())) {
        m_message->showMessage(
            Tone::Info, tr("Choose the library that uses this key."), tr("%1.").arg(capitalized(grant.error().detail)));
        m_family->setFocus();
    } else if (grant.error().kind == ErrorKind::NotSupported && grant.error().endpoint.isEmpty()) {
        m_message->showMessage(
            Tone::Warning, tr("The lock was not acquired."), tr("Reason: %1.").arg(grant.error().detail));
    } else {
        m_message->showError(grant.error());
        if (grant.error().kind == ErrorKind::Taken)
            m_message->showMessage(Tone::Warning, m_message->text(), adviceAfterRefusal(grant.error()));
    }
    growToFit();
}

QString AcquireDialog::adviceAfterRefusal(const Error& error) const
{
    if (error.lostHandovers > 0)
        return capitalized(errorHint(error));
    if (!m_canWait)
        return tr("Contact the holder.");
    return m_wait->duration().count() > 0 ? tr("Wait longer, or contact the holder.")
                                          : tr("Set a wait time, or contact the holder.");
}

void AcquireDialog::showProgress()
{
    const Milliseconds wait = m_wait->duration();
    const Milliseconds passed(m_since.elapsed());
    if (wait.count() == 0) {
        m_progress->setRange(0, 0);
        m_waited->setText(tr("Waiting for the server…"));
        return;
    }
    m_progress->setRange(0, int(std::min<qint64>(wait.count(), std::numeric_limits<int>::max())));
    m_progress->setValue(int(std::min<qint64>(passed.count(), m_progress->maximum())));
    m_waited->setText(tr("Another client holds the lock. Waited %1 so far (timeout: %2).")
                          .arg(durationText(passed), durationText(wait)));
}

// What has just appeared must not squeeze the rest.
void AcquireDialog::growToFit()
{
    layout()->activate();
    resize(width(), qMax(height(), layout()->totalHeightForWidth(width())));
}

void AcquireDialog::setBusy(bool busy)
{
    m_busy = busy;
    m_waiting->setVisible(busy);
    m_stop->setEnabled(busy);
    if (busy) {
        showProgress();
        m_tick->start(acquireTick);
    } else {
        m_tick->stop();
    }
    updateButtons();
}

void AcquireDialog::updateButtons()
{
    for (QWidget* input :
        std::initializer_list<QWidget*> { m_key, m_database, m_family, m_ttl, m_wait, m_reason, m_fence, m_renew })
        input->setEnabled(!m_busy);
    m_acquire->setEnabled(!m_busy && !m_key->isEmpty());
}

} // namespace lockscope
