// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/labquestion.h"

#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"

#include <QButtonGroup>
#include <QLabel>
#include <QPainter>
#include <QRadioButton>

namespace lockscope {

namespace {

/// A large radio button with an icon and a description.
class LabChoiceCard final : public QRadioButton {
public:
    LabChoiceCard(QString icon, const QString& title, const QString& description)
        : m_icon(std::move(icon))
    {
        setAccessibleName(title);
        setAccessibleDescription(description);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

        auto* heading = new QLabel(title);
        makeParagraph(heading);
        makeBold(heading);
        auto* note = new QLabel(description);
        makeNote(note);
        for (QLabel* label : { heading, note })
            label->setAttribute(Qt::WA_TransparentForMouseEvents);
        addParts(paddedLayout<QVBoxLayout>(this, { padding, padding + iconSide + controlSpacing, padding, padding }, 4),
            { heading, note, boxStretch() });
    }

    [[nodiscard]] QSize sizeHint() const override { return layout()->sizeHint(); }
    [[nodiscard]] QSize minimumSizeHint() const override { return layout()->minimumSize(); }

protected:
    [[nodiscard]] bool hitButton(const QPoint& point) const override { return rect().contains(point); }
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const ThemeColors& colors = currentColors();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(isChecked() ? QPen(colors.accent, 2) : QPen(colors.border));
        painter.setBrush(hasFocus() ? colors.infoGround : colors.base);
        painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 8, 8);
        painter.drawPixmap(padding, padding, tintedPixmap(m_icon, colors.link, iconSide));
    }

private:
    static constexpr int padding = 14;
    static constexpr int iconSide = 22;

    const QString m_icon;
};

} // namespace

LabQuestion::LabQuestion(QWidget* parent)
    : QWidget(parent)
    , m_cards(new QButtonGroup(this))
    , m_kinds(new QWidget)
    , m_program(new QRadioButton(tr("An unmodified program")))
    , m_adapter(new QRadioButton(tr("A library, through an adapter")))
{
    auto* question = new QLabel(tr("What do you want to test?"));
    makeBold(question);
    scaleFont(question, 1.4);

    auto* cards = new QHBoxLayout;
    const auto addCard = [&](LabSubject subject, const QString& icon, const QString& title, const QString& text) {
        auto* card = new LabChoiceCard(icon, title, text);
        m_cards->addButton(card, int(subject));
        cards->addWidget(card, 1);
    };
    addCard(LabSubject::Program, QStringLiteral("lab"), tr("My code"),
        tr("Find locking mistakes in a program or a library."));
    addCard(LabSubject::LiveLock, QStringLiteral("history"), tr("A live lock's TTL"),
        tr("Test the hold times observed on this server."));
    addCard(LabSubject::Strategy, QStringLiteral("lock"), tr("A locking strategy"),
        tr("Put a built-in lock under load, and inject faults."));

    addParts(flushLayout<QHBoxLayout>(m_kinds, 18), { m_program, m_adapter, boxStretch() });
    addParts(flushLayout<QVBoxLayout>(this, 14), { question, cards, m_kinds });

    connect(m_cards, &QButtonGroup::idClicked, this, [this](int id) { setSubject(LabSubject(id)); });
    connect(m_program, &QRadioButton::clicked, this, [this] { setSubject(LabSubject::Program); });
    connect(m_adapter, &QRadioButton::clicked, this, [this] { setSubject(LabSubject::Adapter); });
    showSubject();
}

void LabQuestion::setSubject(LabSubject subject)
{
    if (std::exchange(m_subject, subject) == subject)
        return;
    showSubject();
    Q_EMIT subjectChanged();
}

void LabQuestion::showSubject()
{
    const bool isAdapter = m_subject == LabSubject::Adapter;
    const LabSubject card = isAdapter ? LabSubject::Program : m_subject;
    m_cards->button(int(card))->setChecked(true);
    (isAdapter ? m_adapter : m_program)->setChecked(true);
    m_kinds->setVisible(card == LabSubject::Program);
}

} // namespace lockscope
