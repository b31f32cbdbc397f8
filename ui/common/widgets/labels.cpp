// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/labels.h"

#include "common/style/stylemetrics.h"

#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

namespace lockscope {

QLabel* textLabel(const QString& text, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    makeParagraph(label);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setMinimumWidth(1);
    return label;
}

QLabel* mutedLabel(const QString& text, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    label->setForegroundRole(QPalette::PlaceholderText);
    return label;
}

QLabel* headingLabel(const QString& text, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    makeBold(label);
    label->setContentsMargins(0, controlSpacing, 0, fineMargin);
    return label;
}

QLabel* dialogHeading(const QString& text, QWidget* parent)
{
    QLabel* label = textLabel(text, parent);
    makeBold(label);
    scaleFont(label, 1.15);
    return label;
}

QFont boldFont(QFont font, bool isBold)
{
    font.setBold(isBold);
    return font;
}

void makeBold(QWidget* widget) { widget->setFont(boldFont(widget->font())); }

void scaleFont(QWidget* widget, double factor)
{
    QFont font = widget->font();
    font.setPointSizeF(font.pointSizeF() * factor);
    widget->setFont(font);
}

void makeParagraph(QLabel* label)
{
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
}

void makeNote(QLabel* label)
{
    makeParagraph(label);
    label->setForegroundRole(QPalette::PlaceholderText);
}

void makePlaceholder(QLabel* label)
{
    makeNote(label);
    label->setAlignment(Qt::AlignCenter);
}

void addClearButton(QLineEdit* edit)
{
    edit->setClearButtonEnabled(true);
    if (auto* button = edit->findChildren<QToolButton*>().value(0))
        button->setAccessibleName(QCoreApplication::translate("lockscope::Labels", "Clear the text"));
}

} // namespace lockscope
