// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/askstrip.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "deployment/deployment.h"
#include "errors/errortext.h"

#include <QLabel>
#include <QPushButton>
#include <QTime>

namespace lockscope {

AskStrip::AskStrip(Ask ask, const QByteArray& key, const LockLocation& place, QWidget* parent)
    : QWidget(parent)
    , m_ask(std::move(ask))
    , m_request { key, {}, place }
    , m_button(new QPushButton(tr("&Ask the holder first"), this))
    , m_text(new QLabel(this))
{
    m_button->setObjectName(QStringLiteral("askHolder"));
    m_button->setAutoDefault(false);
    m_button->setToolTip(tr("Publishes a request to release the lock. If the holder subscribes to these requests, it "
                            "can release the lock itself."));
    m_text->setObjectName(QStringLiteral("askedText"));
    m_text->setAccessibleName(tr("Subscribers"));
    makeNote(m_text);
    addParts(flushLayout<QHBoxLayout>(this), { m_button, { m_text, 1 } });
    connect(m_button, &QPushButton::clicked, this, [this] { this->ask(false); });
    this->ask(true);
}

void AskStrip::setAllowed(bool allowed)
{
    m_isAllowed = allowed;
    refresh();
    if (allowed && m_isCountOwed)
        ask(true);
}

void AskStrip::refresh() { m_button->setEnabled(m_isAllowed && !m_isAsking); }

void AskStrip::showCount(const AskReport& report)
{
    m_text->setText(listenersText(report));
    const bool isCountComplete = report.nodesCounted == report.nodes && report.replicas == 0;
    m_audience = report.listeners > 0 ? Audience::Somebody : isCountComplete ? Audience::Nobody : Audience::Unknown;
    Q_EMIT audienceChanged();
}

void AskStrip::ask(bool onlyCount)
{
    AskRequest request = m_request;
    request.onlyCount = onlyCount;
    m_isAsking = !onlyCount;
    m_isCountOwed = false;
    refresh();
    if (!onlyCount)
        m_text->setText(tr("Sending the request…"));
    onFinished(m_ask(request), this, [this, onlyCount](const Result<AskReport>& report) {
        m_isAsking = false;
        refresh();
        // Counted once the server is back; whether the holder was asked is not to be guessed.
        m_isCountOwed = onlyCount && !report && isNoAnswer(report.error());
        if (!report)
            m_text->setText(onlyCount ? tr("The number of subscribers is unknown: %1").arg(errorMessage(report.error()))
                    : report.error().kind == ErrorKind::OutcomeUnknown
                    ? tr("The server's reply was lost. The request may or may not have been delivered.")
                    : tr("The request was not sent: %1").arg(errorMessage(report.error())));
        else if (onlyCount)
            showCount(*report);
        else
            m_text->setText(
                tr("Request sent at %1. %2")
                    .arg(QTime::currentTime().toString(QStringLiteral("HH:mm:ss")), listenersText(*report)));
    });
}

} // namespace lockscope
