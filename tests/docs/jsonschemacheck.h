// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>
#include <QJsonValue>
#include <QRegularExpression>
#include <QSet>
#include <QStringList>

namespace lockscope {

/// Checks documents against the keywords that resources/output.schema.json uses. Unlike a validator, it also rejects a
/// field that the schema does not describe.
class JsonSchemaCheck {
public:
    explicit JsonSchemaCheck(const QJsonObject& schema)
        : m_definitions(schema.value(u"$defs").toObject())
    {
    }

    void check(const QString& definition, const QJsonObject& document)
    {
        checkValue(definition, partNamed(definition), document);
    }

    [[nodiscard]] QStringList faults() const { return m_faults.values(); }

    /// The fields of the checked documents, each with its definition and enclosing fields, as in `list.locks.key`.
    [[nodiscard]] const QSet<QString>& paths() const { return m_paths; }

    /// The definition's own fields that no checked document had.
    [[nodiscard]] QStringList unseenFieldsOf(const QString& definition) const
    {
        QStringList fields = partNamed(definition).schema.value(u"properties").toObject().keys();
        fields.removeIf([&](const QString& field) { return m_seenParts.contains(definition + u'.' + field); });
        return fields;
    }

private:
    /// A part of the schema. Its name begins with that of its definition, as in `lock.key`.
    struct Part {
        QString name;
        QJsonObject schema;

        [[nodiscard]] Part inner(QStringView keyword) const { return { name, schema.value(keyword).toObject() }; }
    };

    [[nodiscard]] static QString typeOf(const QJsonValue& value)
    {
        switch (value.type()) {
        case QJsonValue::Bool:
            return QStringLiteral("boolean");
        case QJsonValue::Double:
            return QStringLiteral("number");
        case QJsonValue::String:
            return QStringLiteral("string");
        case QJsonValue::Array:
            return QStringLiteral("array");
        case QJsonValue::Object:
            return QStringLiteral("object");
        default:
            return QStringLiteral("null");
        }
    }

    [[nodiscard]] Part partNamed(const QString& definition) const
    {
        return { definition, m_definitions.value(definition).toObject() };
    }

    [[nodiscard]] Part resolved(const Part& part) const
    {
        const QString reference = part.schema.value(u"$ref").toString();
        return reference.isEmpty() ? part : partNamed(reference.section(u'/', -1));
    }

    [[nodiscard]] QHash<QString, Part> fieldsOf(const Part& part) const
    {
        QHash<QString, Part> fields;
        const QJsonArray included = part.schema.value(u"allOf").toArray();
        for (const QJsonValue& reference : included)
            fields.insert(fieldsOf(resolved({ part.name, reference.toObject() })));

        const QJsonObject own = part.schema.value(u"properties").toObject();
        for (auto field = own.begin(); field != own.end(); ++field)
            fields.insert(field.key(), Part { QString(part.name + u'.' + field.key()), field.value().toObject() });
        return fields;
    }

    void checkValue(const QString& path, const Part& unresolved, const QJsonValue& value)
    {
        const Part part = resolved(unresolved);
        if (!part.schema.value(u"type").toArray().contains(typeOf(value))) {
            m_faults.insert(QStringLiteral("%1 has the type %2").arg(path, typeOf(value)));
            return;
        }

        const QJsonArray items = value.toArray();
        for (const QJsonValue& item : items)
            checkValue(path, part.inner(u"items"), item);
        if (value.isObject())
            checkFields(path, part, value.toObject());
    }

    void checkFields(const QString& path, const Part& part, const QJsonObject& object)
    {
        static const QRegularExpression encoding(QStringLiteral("_base64$"));
        const QHash<QString, Part> described = fieldsOf(part);

        for (auto field = object.begin(); field != object.end(); ++field) {
            const QString name = field.key().remove(encoding);
            const QString inner = path + u'.' + name;
            if (described.contains(name))
                checkDescribedField(inner, described.value(name), field.value());
            else if (part.schema.contains(u"additionalProperties"))
                checkValue(inner, part.inner(u"additionalProperties"), field.value());
            else
                m_faults.insert(QStringLiteral("%1 is not in the schema").arg(inner));
        }
    }

    void checkDescribedField(const QString& path, const Part& part, const QJsonValue& value)
    {
        static const QRegularExpression time(QStringLiteral(R"(^\d{4}-\d\d-\d\dT[\d:.]+Z$)"));
        m_paths.insert(path);
        m_seenParts.insert(part.name);

        if (part.schema.value(u"description").toString().isEmpty())
            m_faults.insert(QStringLiteral("%1 has no description").arg(path));
        const bool isTime = part.schema.value(u"format").toString() == u"date-time";
        if (value.isString() && value.toString().contains(time) != isTime)
            m_faults.insert(QStringLiteral("%1 has another format").arg(path));
        checkValue(path, part, value);
    }

    QJsonObject m_definitions;
    QSet<QString> m_faults;
    QSet<QString> m_paths;
    QSet<QString> m_seenParts;
};

} // namespace lockscope
