// SPDX-License-Identifier: GPL-3.0-or-later
#include "card/factrows.h"

#include "card/facttable.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/labels.h"

#include <QAbstractTextDocumentLayout>
#include <QAccessibleWidget>
#include <QGridLayout>
#include <QTextDocument>

namespace lockscope {

namespace {

constexpr int factColumnGap = 12;
constexpr int factRemarkGap = 4;
constexpr int spareRemarkDigits = 10;

/// Inserted break characters would be copied with the text. QLabel has no option to break a word, and resets the wrap
/// mode of its document with each layout.
void makeKeyWrapping(QLabel& label)
{
    makeParagraph(&label);
    label.setTextInteractionFlags(Qt::TextSelectableByMouse);
    label.setAlignment(Qt::AlignLeading | Qt::AlignTop);
    label.setMinimumWidth(1);

    // A label creates its document with its first text.
    label.setText(QStringLiteral(" "));
    label.setText({});
    auto* document = label.findChild<QTextDocument*>();
    if (!document)
        return;

    QObject::connect(document->documentLayout(), &QAbstractTextDocumentLayout::update, document, [document] {
        QTextOption option = document->defaultTextOption();
        if (option.wrapMode() != QTextOption::WordWrap)
            return;
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        document->setDefaultTextOption(option);
    });
}

class AccessibleFact final : public QAccessibleWidget {
public:
    explicit AccessibleFact(FactLabel* label)
        : QAccessibleWidget(label, QAccessible::StaticText)
    {
    }

    // AT-SPI has no value for static text, so the description has it too.
    [[nodiscard]] QString text(QAccessible::Text kind) const override
    {
        if (kind != QAccessible::Value && kind != QAccessible::Description)
            return QAccessibleWidget::text(kind);

        const auto* label = static_cast<const FactLabel*>(widget());
        return CardValue { .text = label->text(), .note = label->remark }.line();
    }
};

QAccessibleInterface* makeAccessibleFact(const QString&, QObject* object)
{
    auto* label = qobject_cast<FactLabel*>(object);
    return label ? new AccessibleFact(label) : nullptr;
}

} // namespace

QLabel* keyWrappingLabel(QWidget* parent)
{
    auto* label = new QLabel(parent);
    makeKeyWrapping(*label);
    return label;
}

void useFixedFontOnBaseline(QLabel& label)
{
    const int ascent = label.fontMetrics().ascent();
    label.setFont(fixedFont());
    label.setContentsMargins(0, std::max(ascent - label.fontMetrics().ascent(), 0), 0, 0);
}

void setTextTone(QLabel& label, CardTone tone)
{
    const QColor color = tone == CardTone::Muted ? currentColors().muted
        : tone == CardTone::Plain                ? currentColors().text
                                                 : currentColors().tone(toneOfCard(tone));
    if (label.palette().color(QPalette::WindowText) == color)
        return;

    QPalette colors;
    colors.setColor(QPalette::WindowText, color);
    label.setPalette(colors);
}

QString datedRemark(const CardValue& value)
{
    const bool isBareAge = value.note.isEmpty() && value.observedAgo.count() > 0;
    return isBareAge ? FactRows::tr("as of %1").arg(value.remark()) : value.remark();
}

FactLabel::FactLabel(QWidget* parent)
    : QLabel(parent)
{
    QAccessible::installFactory(makeAccessibleFact); // has no effect after the first time
    makeKeyWrapping(*this);
}

FactRows::FactRows(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(factColumnGap);
    m_grid->setVerticalSpacing(6);
    m_grid->setColumnStretch(1, 1);
}

void FactRows::addLine()
{
    const Line line { mutedLabel({}, this), new FactLabel(this), keyWrappingLabel(this),
        new QBoxLayout(QBoxLayout::TopToBottom), nullptr, new FactTable(this) };
    line.title->setTextFormat(Qt::PlainText);

    // The hidden row of a button still counts as expanding. If no other row did, it would limit the column to no width.
    QSizePolicy policy = line.text->sizePolicy();
    policy.setHorizontalPolicy(QSizePolicy::Expanding);
    line.text->setSizePolicy(policy);

    line.box->addWidget(line.text);
    line.box->addWidget(line.remark, 1);

    // In the same row, the table would remove the spacing between the columns, even while it is hidden.
    const int row = 2 * int(m_lines.size());
    m_grid->addWidget(line.title, row, 0, Qt::AlignTop);
    m_grid->addLayout(line.box, row, 1);
    m_grid->addWidget(line.table, row + 1, 0, 1, 2);
    m_lines.append(line);
}

void FactRows::addButton(qsizetype row, QWidget* button)
{
    Line& line = m_lines[row];
    line.button = button;
    line.box->setStretch(0, 1);
    line.box->addWidget(button, 0, Qt::AlignTop);
}

void FactRows::setRows(const QList<Row>& rows)
{
    while (m_lines.size() < rows.size())
        addLine();
    for (qsizetype i = 0; i < m_lines.size(); ++i)
        showLine(m_lines.at(i), rows.value(i));
    placeRemarks();
}

void FactRows::showLine(const Line& line, const Row& row)
{
    if (line.title->text() != row.title) {
        clearSelection(line.text);
        clearSelection(line.remark);
        line.title->setText(row.title);
        line.text->setAccessibleName(row.title);
    }

    line.text->remark = datedRemark(row.value);
    setLiveText(line.text, row.value.text);
    setTextTone(*line.remark, row.value.noteTone);

    line.table->setTable(row.table);
    const bool isShown = !row.value.text.isEmpty() && row.table.isEmpty();
    line.title->setVisible(isShown);
    line.text->setVisible(isShown);
    line.remark->setVisible(isShown && !line.text->remark.isEmpty());
    if (line.button)
        line.button->setVisible(isShown);
}

/// A remark follows its value on the same line if both fit, and otherwise stands below it. It moves up only with
/// room to spare, because the length of an age changes every second.
void FactRows::placeRemarks()
{
    const QFontMetrics metrics = fontMetrics();
    int titleWidth = 0;
    for (const Line& line : std::as_const(m_lines))
        titleWidth = std::max(titleWidth, line.title->isHidden() ? 0 : metrics.horizontalAdvance(line.title->text()));
    const int room = width() - titleWidth - factColumnGap - 2 * factRemarkGap;

    for (const Line& line : std::as_const(m_lines)) {
        const QString inlineRemark = QStringLiteral("\u00b7 ") + line.text->remark;
        const int spare = line.text->wordWrap() ? spareRemarkDigits * metrics.horizontalAdvance(u'0') : 0;
        const bool isInline = !line.remark->isHidden()
            && metrics.horizontalAdvance(line.text->text()) + metrics.horizontalAdvance(inlineRemark) + spare <= room;
        setLiveText(line.remark, isInline ? inlineRemark : line.text->remark);

        const auto direction = isInline || line.button ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom;
        if (line.text->wordWrap() == isInline)
            line.text->setWordWrap(!isInline);
        if (const int gap = direction == QBoxLayout::LeftToRight ? factRemarkGap : 1; line.box->spacing() != gap) {
            line.box->setDirection(direction);
            line.box->setSpacing(gap);
        }
    }
}

void FactRows::resizeEvent(QResizeEvent*) { placeRemarks(); }

} // namespace lockscope
