// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/environmentstrip.h"

#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "common/widgets/shortening.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>

namespace lockscope {

namespace {

constexpr int stripIconSize = 16;
constexpr int stripPadding = 12;
constexpr int stripGap = 7;
constexpr int stripLeading = 10;
constexpr int slant = 14;

QString iconOf(Environment environment)
{
    switch (environment) {
    case Environment::Production:
        return QStringLiteral("server");
    case Environment::Staging:
        return QStringLiteral("lab");
    default:
        return QStringLiteral("sandbox");
    }
}

QFont wordFont(const QWidget* widget)
{
    QFont font = boldFont(widget->font());
    font.setLetterSpacing(QFont::AbsoluteSpacing, 1);
    return font;
}

} // namespace

QString environmentWord(Environment environment)
{
    switch (environment) {
    case Environment::Production:
        return EnvironmentStrip::tr("PRODUCTION");
    case Environment::Staging:
        return EnvironmentStrip::tr("STAGING");
    case Environment::Development:
        return EnvironmentStrip::tr("DEVELOPMENT");
    case Environment::Unspecified:
        break;
    }
    return {};
}

QColor environmentColor(Environment environment)
{
    const ThemeColors& colors = currentColors();
    switch (environment) {
    case Environment::Production:
        return colors.production;
    case Environment::Staging:
        return colors.staging;
    case Environment::Development:
        return colors.development;
    case Environment::Unspecified:
        break;
    }
    return {};
}

EnvironmentStrip::EnvironmentStrip(QWidget* parent)
    : QFrame(parent)
    , m_row(new QHBoxLayout(this))
    , m_detail(new ElidedLabel(this))
{
    m_row->setSpacing(10);
    m_row->addWidget(m_detail, 1);
    markShortened(m_detail); // it names the server
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    hide();
}

void EnvironmentStrip::setEnvironment(Environment environment, const QString& detail)
{
    m_environment = environment;
    setDetail(detail);
    m_row->setContentsMargins(wordWidth() + stripGap, tightMargin, controlSpacing, tightMargin);
    updateColors();
    setVisible(environment != Environment::Unspecified);
    updateGeometry();
}

void EnvironmentStrip::setDetail(const QString& detail)
{
    m_detail->setText(detail);
    setAccessibleName(detail.isEmpty() ? word() : word() + QStringLiteral(": ") + detail);
    update();
}

void EnvironmentStrip::reserveRoom()
{
    QSizePolicy policy = sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    setSizePolicy(policy);
    setFixedHeight(fontMetrics().height() + stripLeading);
}

QString EnvironmentStrip::word() const { return environmentWord(m_environment); }

QString EnvironmentStrip::detail() const { return m_detail->text(); }

QSize EnvironmentStrip::sizeHint() const
{
    const QSize inner = QFrame::sizeHint();
    return { qMax(inner.width(), wordWidth()), qMax(inner.height(), fontMetrics().height() + stripLeading) };
}

int EnvironmentStrip::wordWidth() const
{
    return stripPadding + stripIconSize + stripGap + QFontMetrics(wordFont(this)).horizontalAdvance(word())
        + stripPadding + slant;
}

void EnvironmentStrip::updateColors()
{
    QPalette palette = this->palette();
    palette.setColor(QPalette::WindowText, currentColors().text);
    m_detail->setPalette(palette);
    update();
}

// The word stands on a slanted flag, so that it is a shape also where colours are not seen.
void EnvironmentStrip::paintEvent(QPaintEvent*)
{
    if (m_environment == Environment::Unspecified)
        return;
    const ThemeColors& colors = currentColors();
    const QColor ground = environmentColor(m_environment);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const int flag = wordWidth();
    QColor pale = ground;
    pale.setAlpha(36);
    painter.fillRect(rect(), colors.window);
    painter.fillRect(rect(), pale);
    painter.setPen(Qt::NoPen);
    painter.setBrush(ground);
    painter.drawPolygon(
        QPolygon({ QPoint(0, 0), QPoint(flag, 0), QPoint(flag - slant, height()), QPoint(0, height()) }));
    painter.drawPixmap(QPoint(stripPadding, (height() - stripIconSize) / 2),
        tintedPixmap(iconOf(m_environment), colors.environmentText, stripIconSize, devicePixelRatioF()));
    painter.setPen(colors.environmentText);
    painter.setFont(wordFont(this));
    painter.drawText(
        QRect(stripPadding + stripIconSize + stripGap, 0, flag, height()), Qt::AlignLeft | Qt::AlignVCenter, word());
    painter.fillRect(QRect(0, height() - 2, width(), 2), ground);
}

void EnvironmentStrip::changeEvent(QEvent* event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        updateColors();
}

} // namespace lockscope
