// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/actchoice.h"

#include "base/text/bytetext.h"
#include "common/widgets/formrow.h"
#include "common/widgets/plaintip.h"
#include "operations/durationedit.h"
#include "operations/release/acttext.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QSignalBlocker>
#include <QStandardItemModel>

#include <algorithm>

namespace lockscope {

namespace {

/// Longer reasons stand in the tool tip and below.
constexpr qsizetype shortReason = 60;

QStandardItem* itemOf(const QComboBox* box, int index)
{
    return qobject_cast<QStandardItemModel*>(box->model())->item(index);
}

/// `+pexpire ~lock:a`: as the server's administrator has to grant them.
QString missingRightsOf(const ReleaseReview& review, LockAct act)
{
    const std::optional<ReleaseImpact>& impact = review.at(0).impact;
    return impact ? impact->missingRights.value(act).join(QLatin1Char(' ')) : QString();
}

} // namespace

ActChoice::ActChoice(QWidget* parent)
    : QWidget(parent)
    , m_acts(new QComboBox(this))
    , m_ttl(new DurationEdit(tr("New TTL"), 1ms, 60s, this))
    , m_clients(new QComboBox(this))
    , m_partly(new QCheckBox(tr("Skip related keys in other cluster slots"), this))
    , m_explanation(new QLabel(this))
    , m_form(new QFormLayout(this))
{
    build();
}

void ActChoice::build()
{
    m_acts->setAccessibleName(tr("Action"));
    m_clients->setAccessibleName(tr("Connection"));
    m_clients->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_clients->setMinimumContentsLength(24);
    for (int i = 0; i < lockActCount; ++i)
        m_acts->addItem(actTitle(LockAct(i)), i);
    m_acts->setCurrentIndex(int(LockAct::Release));
    m_explanation->setWordWrap(true);
    m_explanation->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    m_explanation->setTextFormat(Qt::PlainText);
    m_explanation->setAccessibleName(tr("Effect"));
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->addRow(tr("C&hoose an action:"), m_acts);
    m_form->addRow(tr("New TT&L:"), m_ttl);
    m_form->addRow(tr("C&onnection:"), m_clients);
    addBareRow(m_form, m_partly);
    addBareRow(m_form, m_explanation);
    connect(m_acts, &QComboBox::currentIndexChanged, this, &ActChoice::changed);
    connect(m_clients, &QComboBox::currentIndexChanged, this, &ActChoice::changed);
    connect(m_ttl, &DurationEdit::durationChanged, this, &ActChoice::changed);
    connect(m_partly, &QCheckBox::toggled, this, &ActChoice::changed);
}

void ActChoice::select(const ReleaseAct& act)
{
    if (act.ttlMs > 0)
        m_ttl->setDuration(Milliseconds(act.ttlMs));
    m_acts->setCurrentIndex(int(act.act));
}

ReleaseAct ActChoice::act() const
{
    ReleaseAct act;
    act.act = LockAct(m_acts->currentIndex());
    act.ttlMs = needsTtl(act.act) ? m_ttl->duration().count() : -1;
    if (act.act == LockAct::KillConnection)
        act.client = m_seen.value(m_clients->currentIndex());
    act.partly = m_partly->isChecked();
    return act;
}

void ActChoice::update(const ReleaseReview& review)
{
    for (int i = 0; i < lockActCount; ++i) {
        const QString obstacle = review.obstacle(LockAct(i));
        QStandardItem* item = itemOf(m_acts, i);
        item->setEnabled(obstacle.isEmpty());
        item->setToolTip(plainTip(obstacle));
        const QString title = actTitle(LockAct(i));
        const QString rights = missingRightsOf(review, LockAct(i));
        QString reason = tr("not available");
        if (obstacle.size() <= shortReason)
            reason = obstacle;
        else if (!rights.isEmpty() && obstacle.contains(rights))
            reason = rights;
        item->setText(obstacle.isEmpty() ? title : QString(title + QStringLiteral(" \u2013 ") + reason));
    }
    showDetails(review);
}

void ActChoice::showDetails(const ReleaseReview& review)
{
    const auto act = LockAct(m_acts->currentIndex());
    const bool hasTtl = needsTtl(act) && act != LockAct::HandBack;
    showFormRow(m_form, m_ttl, hasTtl);
    showFormRow(m_form, m_clients, act == LockAct::KillConnection);
    bool split = false;
    for (qsizetype i = 0; i < review.count(); ++i)
        split = split || (review.at(i).impact && !review.at(i).impact->otherSlots.isEmpty());
    showFormRow(m_form, m_partly, split && act != LockAct::KillConnection);
    showClients(review.at(0).impact ? review.at(0).impact->evidence.clients : QList<ClientSeen>());
    if (act == LockAct::KillConnection && m_clients->currentIndex() >= 0)
        m_client = m_seen.at(m_clients->currentIndex()).id;
    const QString obstacle = review.obstacle(act);
    const QString explanation = review.anyToken()
        ? tr("Releases the lock as the library would, regardless of the current token.")
        : actExplanation(review.at(0).seen.family, act);
    m_explanation->setText(obstacle.isEmpty() ? explanation : tr("Not available: %1").arg(obstacle));
}

void ActChoice::showClients(const QList<ClientSeen>& clients)
{
    if (clients == m_seen)
        return;
    m_seen = clients;
    const QSignalBlocker quiet(m_clients);
    m_clients->clear();
    for (const ClientSeen& client : clients)
        m_clients->addItem(
            tr("%1 %2 \u2013 %3").arg(displayText(client.address), displayText(client.name, 40), client.why));
    // No other connection takes the place of the one that was shown: where it is gone, the operator chooses anew.
    const auto same = std::ranges::find(clients, m_client, &ClientSeen::id);
    m_clients->setCurrentIndex(m_client == 0 ? 0 : same == clients.end() ? -1 : int(same - clients.begin()));
}

} // namespace lockscope
