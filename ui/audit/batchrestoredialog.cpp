// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/batchrestoredialog.h"

#include "audit/auditlabels.h"
#include "audit/sendrestore.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/session.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/viewsetup.h"
#include "operations/typedconfirmation.h"

#include <QFormLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr QSize batchRestoreSize { 720, 480 };
constexpr int longestBatchRestoreKey = 120;
constexpr qsizetype mostRestoresInFlight = 64;

} // namespace

BatchRestoreDialog::BatchRestoreDialog(const Session& session, const QList<RestorableLock>& locks, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_session(session)
    , m_locks(locks)
    , m_outcomes(locks.size(), RestoreOutcome::Refused)
    , m_list(new QTreeWidget(this))
    , m_message(new MessageStrip(this))
    , m_reason(new QLineEdit(this))
    , m_obstacle(textLabel({}, this))
    , m_progress(new QProgressBar(this))
    , m_stop(new QPushButton(tr("S&top"), this))
    , m_restore(new QPushButton(themedIcon(QStringLiteral("restore")), {}, this))
    , m_close(new QPushButton(this))
{
    build();
    connect(m_reason, &QLineEdit::textChanged, this, &BatchRestoreDialog::refresh);
    connect(m_restore, &QPushButton::clicked, this, [this] {
        setFocus(); // otherwise the focus moves on to a button that a repeated key press would click
        begin(Step::Sending);
    });
    connect(m_stop, &QPushButton::clicked, this, [this] { m_isStopped = true; });
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    connect(&session, &Session::statusChanged, this, &BatchRestoreDialog::refresh);
    connect(&session, &Session::deploymentChanged, this, &QDialog::reject);
    begin(Step::Checking);
}

void BatchRestoreDialog::build()
{
    setWindowTitle(tr("Restore %n locks", nullptr, int(m_locks.size())));
    setUpList(m_list, tr("Locks to restore"), { tr("Key"), tr("State") });
    m_list->setAlternatingRowColors(true);
    m_list->header()->resizeSection(0, batchRestoreSize.width() / 3);
    QList<QTreeWidgetItem*> items;
    for (const RestorableLock& lock : m_locks)
        items += new QTreeWidgetItem({ displayText(lock.key, longestBatchRestoreKey), tr("checking…") });
    m_list->addTopLevelItems(items);
    m_progress->setRange(0, int(m_locks.size()));
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(6);
    m_progress->setAccessibleName(tr("Progress"));
    m_stop->setAutoDefault(false);
    m_reason->setAccessibleName(tr("Reason"));
    m_reason->setPlaceholderText(tr("for example: the worker was still running"));
    m_restore->setObjectName(QStringLiteral("restoreAll"));
    m_restore->setAutoDefault(false);
    m_close->setDefault(true);
    auto* form = new QFormLayout;
    form->addRow(tr("&Reason (required):"), m_reason);
    auto* buttons = addParts(new QHBoxLayout, { { m_obstacle, 1 }, m_stop, m_restore, m_close });
    QLabel* server = textLabel(tr("Server: %1").arg(m_session.deployment()->title()), this);
    makeBold(server);
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(server);
    layout->addWidget(
        textLabel(tr("Restores each lock with its previous value and remaining TTL, unless another client has acquired "
                     "the lock. The original holders are not notified and may no longer be running."),
            this));
    addParts(layout, { { m_list, 1 }, m_message, form, m_progress, buttons });
    m_reason->setFocus();
    resize(fitToScreen(*this, batchRestoreSize));
}

void BatchRestoreDialog::done(int result)
{
    m_isStopped = true;
    EnterSafeDialog::done(result);
}

void BatchRestoreDialog::keyPressEvent(QKeyEvent* event)
{
    if (isConfirmationKey(*event))
        m_restore->click();
    else
        EnterSafeDialog::keyPressEvent(event);
}

void BatchRestoreDialog::begin(Step step)
{
    m_step = step;
    m_next = 0;
    proceed();
}

void BatchRestoreDialog::proceed()
{
    if (!m_session.deployment())
        return;
    for (; !m_isStopped && m_next < m_locks.size() && m_inFlight.size() < mostRestoresInFlight; ++m_next) {
        if (m_inFlight.contains(m_locks.at(m_next).key))
            break;
        if (m_step == Step::Checking || m_outcomes.at(m_next) == RestoreOutcome::Possible)
            send(m_next);
    }

    if (m_inFlight.isEmpty() && m_step == Step::Checking)
        m_step = Step::Deciding;
    else if (m_inFlight.isEmpty())
        finish();
    refresh();
}

void BatchRestoreDialog::send(qsizetype index)
{
    const RestorableLock& lock = m_locks.at(index);
    m_inFlight.insert(lock.key);
    const auto answered = [this, index](const Result<RestoreResult>& result) {
        m_inFlight.remove(m_locks.at(index).key);
        showResult(index, result);
        if (result && m_reason->text().isEmpty() && !m_reason->isModified()) {
            m_reason->setText(undoReason(result->reason));
            m_reason->selectAll();
        }
        proceed();
    };

    Deployment& deployment = *m_session.deployment();
    if (m_step == Step::Checking)
        return onFinished(deployment.restore({ lock.auditId, {}, false, true }), this, answered);
    const RestoreRequest request { .auditId = lock.auditId, .reason = m_reason->text().trimmed(), .batch = m_batch };
    sendRestore(deployment, m_session.sentActs(), request, lock.key, this, answered);
}

void BatchRestoreDialog::finish()
{
    m_step = Step::Done;
    for (qsizetype index = m_next; index < m_locks.size(); ++index) {
        if (m_outcomes.at(index) == RestoreOutcome::Possible)
            m_list->topLevelItem(int(index))->setText(1, tr("Not sent: the batch was stopped."));
    }

    const qsizetype restored = m_outcomes.count(RestoreOutcome::Restored);
    m_message->showMessage(restored == m_locks.size() ? Tone::Positive : Tone::Warning,
        tr("Restored %1 of %2 locks.", nullptr, pluralCount(m_locks.size())).arg(restored).arg(m_locks.size()));
    m_close->setFocus();
}

void BatchRestoreDialog::showResult(qsizetype index, const Result<RestoreResult>& result)
{
    m_outcomes[index] = result ? result->outcome : RestoreOutcome::Refused;
    QString text = result ? restoreOutcomeText(*result) : errorMessage(result.error());
    if (result && result->error)
        text += QLatin1Char(' ') + errorMessage(*result->error);
    QTreeWidgetItem* item = m_list->topLevelItem(int(index));
    item->setText(1, text);
    item->setToolTip(1, plainTip(text));
    const bool isGood
        = m_outcomes.at(index) == RestoreOutcome::Possible || m_outcomes.at(index) == RestoreOutcome::Restored;
    item->setIcon(1, themedIcon(isGood ? QStringLiteral("check") : QStringLiteral("warning")));
}

QString BatchRestoreDialog::obstacle() const
{
    const Deployment* deployment = m_session.deployment();
    if (m_step != Step::Deciding)
        return tr("Waiting for the server's reply");
    if (!deployment || deployment->isReadOnly())
        return deployment && deployment->writeAccess().needsArming()
            ? tr("This production connection is read-only. Enable writes first.")
            : tr("This connection is read-only");
    return m_outcomes.contains(RestoreOutcome::Possible) ? QString() : tr("Nothing to restore");
}

void BatchRestoreDialog::refresh()
{
    const QString why = obstacle();
    if (m_step == Step::Checking || m_step == Step::Deciding)
        m_restore->setText(tr("Re&store %n locks", nullptr, int(m_outcomes.count(RestoreOutcome::Possible))));
    m_reason->setEnabled(m_step == Step::Checking || m_step == Step::Deciding);
    m_restore->setEnabled(why.isEmpty() && !m_reason->text().trimmed().isEmpty());
    m_restore->setVisible(!isFinished());
    m_stop->setVisible(m_step == Step::Sending);
    m_progress->setVisible(m_step == Step::Checking || m_step == Step::Sending);
    m_progress->setValue(int(m_next - m_inFlight.size()));
    m_obstacle->setText(isFinished() ? QString() : why);
    m_close->setText(isFinished() ? tr("&Close") : tr("&Cancel"));
}

} // namespace lockscope
