// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/answernotes.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "problems/problemlist.h"

#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int mostAnswerNotes = 6;

/// The notes about a group come last, because there can be many, and the entry of their diagnosis has them too.
QList<const ProblemLine*> undatedNotesOf(const ProblemList& entries)
{
    QList<const ProblemLine*> notes;
    for (int i = 1; const ProblemLine* line = entries.line(i); ++i) {
        if (line->isNote() && line->note.sinceMs == 0)
            notes += line;
    }
    std::ranges::stable_partition(
        notes, [](const ProblemLine* line) { return line->note.target != AnswerNote::Target::Group; });
    return notes;
}

} // namespace

AnswerNotes::AnswerNotes(ProblemList& entries, QWidget* parent)
    : QWidget(parent)
    , m_entries(entries)
{
    setObjectName(QStringLiteral("answerNotes"));
    flushLayout<QVBoxLayout>(this, 2);
    for (int i = 0; i < mostAnswerNotes; ++i)
        addRow();
    connect(&entries, &ProblemList::refreshed, this, &AnswerNotes::refresh);
    refresh();
}

void AnswerNotes::addRow()
{
    auto* whole = new QWidget(this);
    const Row row { whole, textLabel({}, whole), new QPushButton(tr("Details"), whole) };
    row.text->setForegroundRole(QPalette::PlaceholderText);
    row.show->setFlat(true);
    addParts(flushLayout<QHBoxLayout>(whole), { { row.text, 1 }, row.show });
    layout()->addWidget(whole);

    connect(row.show, &QPushButton::clicked, this,
        [this, index = m_rows.size()] { m_entries.showLine(m_entries.indexOf(m_rows.at(index).id)); });
    m_rows += row;
}

void AnswerNotes::refresh()
{
    const QList<const ProblemLine*> notes = undatedNotesOf(m_entries);
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        Row& row = m_rows[i];
        const ProblemLine* line = notes.value(i);
        row.id = line ? line->row.id : QByteArray();
        row.text->setText(line ? tr("%1: %2").arg(line->note.title, line->note.sentence) : QString());
        row.show->setAccessibleDescription(row.text->text());
        row.show->setVisible(line && line->canShow());
        row.whole->setVisible(line != nullptr);
    }
    setHidden(notes.isEmpty());
}

} // namespace lockscope
