// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/gototimedialog.h"

#include "base/config/typedmoment.h"
#include "base/durationtext.h"
#include "common/locktext.h"
#include "common/style/buttonroles.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace lockscope {

GoToTimeDialog::GoToTimeDialog(QWidget* parent)
    : QDialog(parent)
    , m_entry(new QLineEdit(this))
    , m_meaning(textLabel({}, this))
{
    setWindowTitle(tr("Go to time"));
    setMinimumWidth(460);
    m_entry->setObjectName(QStringLiteral("timeEntry"));
    m_entry->setAccessibleName(tr("Time"));
    m_entry->setPlaceholderText(QStringLiteral("03:12, 2h, yesterday 23:50, 2026-03-01T03:12:05Z"));
    m_meaning->setObjectName(QStringLiteral("timeMeaning"));
    m_meaning->setAlignment(Qt::AlignTop);
    m_meaning->setMinimumHeight(4 * fontMetrics().lineSpacing()); // room for an error, so that the buttons stay put
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_go = buttons->addButton(tr("&Go"), QDialogButtonBox::AcceptRole);
    m_go->setDefault(true);
    markPrimary(m_go);
    addParts(new QVBoxLayout(this), { m_entry, { m_meaning, 1 }, buttons });
    connect(m_entry, &QLineEdit::textChanged, this, &GoToTimeDialog::interpret);
    connect(buttons, &QDialogButtonBox::accepted, this, &GoToTimeDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &GoToTimeDialog::reject);
    interpret();
}

std::optional<qint64> GoToTimeDialog::interpret()
{
    const QString typed = m_entry->text().trimmed();
    const QDateTime now = SystemClock::instance().wallNow();
    const Result<qint64> ms = typedMoment(typed, now);
    const bool isPast = !typed.isEmpty() && ms && *ms <= now.toMSecsSinceEpoch();
    m_go->setEnabled(isPast);
    if (typed.isEmpty())
        m_meaning->setText(tr("Enter an absolute or relative time, or paste a timestamp from a log."));
    else if (!ms)
        m_meaning->setText(ms.error().detail);
    else if (!isPast)
        m_meaning->setText(tr("%1 is in the future.").arg(wallTimeText(*ms)));
    else
        m_meaning->setText(
            tr("%1, %2 ago").arg(wallTimeText(*ms), durationText(Milliseconds(now.toMSecsSinceEpoch() - *ms))));
    return isPast ? std::optional(*ms) : std::nullopt;
}

void GoToTimeDialog::accept()
{
    if (const std::optional<qint64> ms = interpret()) {
        QDialog::accept();
        Q_EMIT timeChosen(*ms);
    }
}

} // namespace lockscope
