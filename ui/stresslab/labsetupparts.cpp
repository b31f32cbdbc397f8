// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/labsetupparts.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"

#include <QCoreApplication>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>

namespace lockscope::labparts {

namespace {

constexpr int longestTime = 2'000'000'000; // ms: the core says what is too long
constexpr int titleWidth = 108;

} // namespace

QVBoxLayout* section(QWidget* section, const QString& title)
{
    auto* heading = new QLabel(title);
    makeBold(heading);
    auto* layout = flushLayout<QVBoxLayout>(section, 6);
    layout->addWidget(heading);
    return layout;
}

QLabel* note()
{
    auto* label = new QLabel;
    makeNote(label);
    label->setMinimumWidth(1);
    return label;
}

QSpinBox* number(const QString& name, int least, int most)
{
    auto* box = new QSpinBox;
    box->setAccessibleName(name);
    box->setRange(least, most);
    box->setGroupSeparatorShown(true);
    return box;
}

QSpinBox* milliseconds(const QString& name, int least)
{
    QSpinBox* box = number(name, least, longestTime);
    box->setSuffix(QCoreApplication::translate("lockscope::LabSetup", " ms"));
    return box;
}

QLineEdit* line(const QString& name, const QString& placeholder)
{
    auto* field = new QLineEdit;
    field->setAccessibleName(name);
    field->setPlaceholderText(placeholder);
    return field;
}

QFormLayout* form()
{
    auto* form = new QFormLayout;
    form->setContentsMargins(0, 0, 0, 0);
    form->setVerticalSpacing(6);
    form->setHorizontalSpacing(12);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    return form;
}

QPushButton* shippedAdapters(const QString& folder, QLineEdit* command)
{
    const QMap<QString, QString> runtimes { { QStringLiteral("js"), QStringLiteral("node") },
        { QStringLiteral("php"), QStringLiteral("php") }, { QStringLiteral("py"), QStringLiteral("python3") } };
    auto* button = new QPushButton(QCoreApplication::translate("lockscope::LabSetup", "Shipped adapters"));
    auto* menu = new QMenu(button);

    const QFileInfoList files = folder.isEmpty() ? QFileInfoList() : QDir(folder).entryInfoList(QDir::Files);
    for (const QFileInfo& file : files) {
        if (!runtimes.contains(file.suffix()))
            continue;
        const QString text = QStringLiteral("%1 \"%2\"").arg(runtimes[file.suffix()], file.filePath());
        menu->addAction(file.fileName(), command, [command, text] { command->setText(text); });
    }

    button->setMenu(menu);
    button->setEnabled(!menu->isEmpty());
    return button;
}

QHBoxLayout* addRow(QFormLayout* form, const QString& title, std::initializer_list<QWidget*> fields)
{
    auto* label = new QLabel(title);
    label->setMinimumWidth(titleWidth);
    label->setBuddy(*fields.begin());
    auto* row = spacedLayout<QHBoxLayout>(6);
    bool isFirst = true;
    for (QWidget* field : fields) {
        if (!std::exchange(isFirst, false) && qobject_cast<QSpinBox*>(field))
            row->addWidget(new QLabel(QCoreApplication::translate("lockscope::LabSetup", "to")));
        // Fields of all rows have the same width, however long their numbers are.
        field->setMinimumWidth(1);
        field->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        keepFromWheel(field);
        row->addWidget(field, 1);
    }
    form->addRow(label, row);
    return row;
}

} // namespace lockscope::labparts
