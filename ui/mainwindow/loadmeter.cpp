// SPDX-License-Identifier: GPL-3.0-or-later
#include "mainwindow/loadmeter.h"

#include "common/figure.h"

#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QWidgetAction>

#include <cmath>

namespace lockscope {

namespace {

constexpr int labelPadding = 24;
constexpr int panelWidth = 320;

QString rateText(double perSecond) { return QLocale().toString(perSecond, 'f', perSecond < 10 ? 1 : 0); }

QString loadText(const QString& commands, const QString& bytes)
{
    return LoadMeter::tr("Lockscope load: %1 commands/s, %2/s").arg(commands, bytes);
}

} // namespace

LoadMeter::LoadMeter(QWidget* parent)
    : QToolButton(parent)
{
    setObjectName(QStringLiteral("loadMeter"));
    setAutoRaise(true);
    setPopupMode(QToolButton::InstantPopup);
    setToolButtonStyle(Qt::ToolButtonTextOnly);
    setFocusPolicy(Qt::TabFocus);
    // A fixed width, so that changing figures do not push their neighbours about.
    const QString widest = loadText(QStringLiteral("00 000"), QStringLiteral("000.0 kB"));
    setMinimumWidth(fontMetrics().horizontalAdvance(widest) + labelPadding);
    auto* menu = new QMenu(this);
    auto* action = new QWidgetAction(menu);
    action->setDefaultWidget(makePanel());
    menu->addAction(action);
    connect(menu, &QMenu::aboutToShow, this, [this] {
        refresh();
        m_spin->setFocus();
        m_spin->selectAll();
    });
    setMenu(menu);
    refresh();
}

QWidget* LoadMeter::makePanel()
{
    auto* panel = new QWidget;
    m_spin = new QSpinBox(panel);
    m_spin->setObjectName(QStringLiteral("loadBudget"));
    m_spin->setRange(defaultVerifyRate, largestVerifyRate);
    m_spin->setSpecialValueText(tr("adapts to server load"));
    m_spin->setValue(defaultVerifyRate);
    m_spin->setSingleStep(100);
    m_spin->setGroupSeparatorShown(true);
    m_spin->setKeyboardTracking(false);
    m_spin->setSuffix(QLatin1Char(' ') + tr("keys/s"));
    m_present = new QLabel(panel);
    auto* explanation = new QLabel(tr("The maximum number of keys read per second for scans and verification. Keys "
                                      "that change or reach their expiry time are read immediately, and these reads "
                                      "count against the budget. The rate is reduced while the server is slow."),
        panel);
    explanation->setWordWrap(true);
    explanation->setMinimumWidth(panelWidth); // not the panel's: its height would still be that of a narrower one
    explanation->setForegroundRole(QPalette::PlaceholderText);
    auto* usual = new QPushButton(tr("&Default"), panel);
    auto* form = new QFormLayout(panel);
    form->addRow(tr("&Budget:"), m_spin);
    form->addRow(tr("Current:"), m_present);
    form->addRow(explanation);
    form->addRow(QString(), usual);
    connect(m_spin, &QSpinBox::valueChanged, this, &LoadMeter::budgetChosen);
    connect(usual, &QPushButton::clicked, this, [this] { m_spin->setValue(defaultVerifyRate); });
    return panel;
}

int LoadMeter::budget() const { return m_spin->value(); }

void LoadMeter::setBudget(int keysPerSecond)
{
    const QSignalBlocker blocker(m_spin);
    m_spin->setValue(keysPerSecond);
}

void LoadMeter::setStatus(const WatchStatus& status)
{
    m_status = status;
    refresh();
}

void LoadMeter::refresh()
{
    const QLocale locale;
    setFigure(this,
        loadText(rateText(m_status.commandsPerSecond),
            locale.formattedDataSize(qint64(m_status.bytesPerSecond), 1, QLocale::DataSizeSIFormat)));
    const bool limited = m_status.budgetKeysPerSecond > 0;
    const QString present = m_status.link != LinkState::Ready ? unknownFigure()
        : limited ? tr("%1 keys/s").arg(locale.toString(qint64(std::llround(m_status.budgetKeysPerSecond))))
                  : tr("no limit");
    m_present->setText(present);
    setToolTip(tr("Commands and traffic that Lockscope generates on the server") + QLatin1Char('\n')
        + tr("Current budget: %1. Click to change it.").arg(present));
}

} // namespace lockscope
