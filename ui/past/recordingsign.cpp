// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/recordingsign.h"

#include "base/async/singleshot.h"
#include "common/clipboard.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/icons.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"
#include "errors/errortext.h"
#include "past/recordingkeeper.h"
#include "recording/lockrecorder.h"

#include <QEvent>
#include <QLocale>
#include <QMenu>
#include <QTimer>

namespace lockscope {

namespace {

constexpr std::chrono::seconds refreshInterval { 2 };
constexpr int signIconSize = 14;

} // namespace

RecordingSign::RecordingSign(RecordingKeeper& keeper, QWidget* parent)
    : QToolButton(parent)
    , m_keeper(keeper)
    , m_growth(new QTimer(this))
{
    setObjectName(QStringLiteral("recordingSign"));
    setAutoRaise(true);
    setPopupMode(QToolButton::InstantPopup);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setFocusPolicy(Qt::TabFocus);
    setIconSize({ signIconSize, signIconSize });
    auto* menu = new QMenu(this);
    connect(menu, &QMenu::aboutToShow, this, &RecordingSign::fillMenu);
    setMenu(menu);
    connect(&keeper, &RecordingKeeper::changed, this, &RecordingSign::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &RecordingSign::refresh);
    setUpSingleShot(*m_growth, refreshInterval, this, &RecordingSign::refresh);
    refresh();
}

void RecordingSign::refresh()
{
    const std::optional<RecorderStatus> status = m_keeper.status();
    const bool isOff = !m_keeper.isWantedAtAll() || !m_keeper.isWantedHere();
    setVisible(!m_keeper.file().isEmpty() && (status || isOff || m_keeper.follower()));
    if (status && isVisible())
        m_growth->start();
    const RecorderFollower* follower = m_keeper.follower();
    const bool hasFailed = status && !status->isWriting && status->error && status->error->kind != ErrorKind::Taken;
    if (m_keeper.isShared() && !hasFailed)
        return say(Tone::Neutral, QStringLiteral("recording"), tr("Shared recorder"),
            tr("History, incidents and alerts come from the recorder at %1.").arg(presentable(follower->address())));
    if (follower && !follower->failure().isEmpty() && !hasFailed)
        return say(
            Tone::Warning, QStringLiteral("warning"), tr("Recorder unavailable"), presentable(follower->failure()));
    if (!status)
        return say(Tone::Neutral, QStringLiteral("recording-off"), tr("Not recorded"),
            tr("Lock events are not being recorded. Click for recording options."));
    const QString since = wallTimeText(status->sinceMs);
    if (status->isWriting)
        return say(Tone::Neutral, QStringLiteral("recording"), tr("Recording"),
            tr("This window has been recording lock events since %1.").arg(since) + QLatin1Char('\n')
                + presentable(status->file) + u" ("
                + QLocale().formattedDataSize(status->fileBytes, 0, QLocale::DataSizeSIFormat) + u')');
    if (status->error && status->error->kind == ErrorKind::Taken)
        return say(Tone::Neutral, QStringLiteral("recording"), tr("Recorded elsewhere"),
            tr("Another window or program is recording this connection. The history shown here comes from that "
               "recording.")
                + QLatin1Char('\n') + presentable(status->file));
    say(Tone::Danger, QStringLiteral("danger"), tr("Recording failed"),
        tr("Lock events are not being saved. Lockscope is retrying automatically.") + QLatin1Char('\n')
            + presentable(status->error ? errorMessage(*status->error) : status->file));
}

void RecordingSign::say(Tone tone, const QString& icon, const QString& text, const QString& tip)
{
    setText(text);
    setToolTip(plainTip(tip));
    if (tone == m_tone && icon == m_icon)
        return;
    m_tone = tone;
    m_icon = icon;
    paintTone();
}

void RecordingSign::paintTone()
{
    QPalette colors = palette();
    const QColor color = m_tone == Tone::Neutral ? currentColors().muted : currentColors().tone(m_tone);
    colors.setColor(QPalette::ButtonText, color);
    colors.setColor(QPalette::WindowText, color);
    if (palette() != colors)
        setPalette(colors);
    setFont(boldFont(font(), m_tone != Tone::Neutral));
    if (!m_icon.isEmpty())
        setIcon(QIcon(tintedPixmap(m_icon, color, signIconSize, devicePixelRatioF())));
}

void RecordingSign::showEvent(QShowEvent* event)
{
    QToolButton::showEvent(event);
    refresh();
}

void RecordingSign::changeEvent(QEvent* event)
{
    QToolButton::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        paintTone();
}

void RecordingSign::fillMenu()
{
    menu()->clear();
    QAction* here = menu()->addAction(tr("&Record this connection"));
    here->setObjectName(QStringLiteral("recordHere"));
    here->setCheckable(true);
    here->setChecked(m_keeper.isWantedHere() && m_keeper.isWantedAtAll());
    here->setEnabled(m_keeper.isWantedAtAll());
    connect(here, &QAction::toggled, &m_keeper, &RecordingKeeper::setWantedHere);
    connect(menu()->addAction(tr("&Copy file path")), &QAction::triggered, this, [this] { copyText(m_keeper.file()); });
    menu()->addSeparator();
    connect(menu()->addAction(tr("Retention and other &preferences…")), &QAction::triggered, this,
        &RecordingSign::preferencesWanted);
}

} // namespace lockscope
