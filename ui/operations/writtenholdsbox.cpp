// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/writtenholdsbox.h"

#include "base/text/bytetext.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/screenroom.h"
#include "operations/release/releasereview.h"

#include <QCheckBox>
#include <QLabel>
#include <QSignalBlocker>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

QString writtenHoldsText(const ReleaseReview& review, const QList<qsizetype>& locks)
{
    constexpr qsizetype mostNamed = 3;
    constexpr int longestKey = 60;
    QStringList lines;
    for (const qsizetype lock : locks.mid(0, mostNamed)) {
        const QString what = review.unconfirmedWriteAt(lock).value_or(Error()).detail;
        lines += WrittenHoldsBox::tr("%1: %2.").arg(displayText(review.at(lock).seen.key, longestKey), what);
    }
    if (locks.size() > mostNamed)
        lines += WrittenHoldsBox::tr("Other locks that may have been renewed or acquired again: %L1")
                     .arg(locks.size() - mostNamed);
    if (std::ranges::any_of(locks, [&review](qsizetype lock) { return review.keepsBeingWritten(lock); }))
        lines += WrittenHoldsBox::tr("Your answer also covers later writes, which can be new holds.");
    return lines.join(u'\n');
}

bool hasConfirmedWrite(const ReleaseReview& review)
{
    const auto isConfirmed
        = [](const HoldGuard& guard) { return guard.onWrite == HoldGuard::OnWrite::Accept && !guard.isBroken; };
    for (qsizetype i = 0; i < review.count(); ++i) {
        if (std::ranges::any_of(review.at(i).guards, isConfirmed))
            return true;
    }
    return false;
}

/// The minimum size of a window ignores that its paragraphs wrap.
void growToFitParagraphs(QWidget& dialog)
{
    dialog.layout()->activate();
    const int needed = dialog.layout()->totalMinimumHeightForWidth(dialog.width());
    if (const QSize wanted = fitToScreen(dialog, { dialog.width(), needed }); wanted.height() > dialog.height())
        dialog.resize(dialog.width(), wanted.height());
}

} // namespace

WrittenHoldsBox::WrittenHoldsBox(QWidget* parent)
    : QWidget(parent)
    , m_what(new QLabel(this))
    , m_yes(new QCheckBox(tr("Continue although the hol&der may have begun another job"), this))
{
    setObjectName(QStringLiteral("writtenHolds"));
    makeParagraph(m_what);
    makeBold(m_what);
    addParts(flushLayout<QVBoxLayout>(this, 4), { m_what, m_yes });
    hide();

    connect(m_yes, &QCheckBox::toggled, this, [this](bool isChecked) {
        if (isChecked)
            Q_EMIT confirmed(QList(m_shown));
        else
            Q_EMIT withdrawn();
    });
}

void WrittenHoldsBox::follow(const ReleaseReview& review)
{
    // The last read before the release leaves the locks undecided for a moment.
    if (!review.allLooked() && !review.finished())
        return;

    m_shown = review.finished() ? QList<qsizetype>() : review.unconfirmedWrites();
    const bool isConfirmed = m_shown.isEmpty() && !review.finished()
        && (hasConfirmedWrite(review) || (m_yes->isChecked() && review.targetCount() > 0));
    if (!m_shown.isEmpty())
        m_what->setText(writtenHoldsText(review, m_shown));

    const QSignalBlocker quiet(m_yes);
    m_yes->setChecked(isConfirmed);
    const bool wasAsked = !m_what->text().isEmpty(); // a holder's own check box can also confirm
    setVisible(!m_shown.isEmpty() || (isConfirmed && wasAsked));

    // The layouts learn of the new text only from the event loop.
    if (!m_shown.isEmpty())
        QTimer::singleShot(0, this, [this] { growToFitParagraphs(*window()); });
}

} // namespace lockscope
