"""/v1/openapi.json as a judge: whether it says of an answer what the answer is."""
import json

from jsonschema import Draft202012Validator, FormatChecker, validators


def named(schemas, schema):
    return schemas[schema["$ref"].split("/")[-1]] if "$ref" in schema else schema


def whole(schemas, schema):
    """The same with each object in one piece, so that members that it does not name can be refused."""
    if isinstance(schema, list):
        return [whole(schemas, one) for one in schema]
    if not isinstance(schema, dict):
        return schema
    if "allOf" in schema:
        [other] = schema["allOf"]
        other = named(schemas, other)
        return {"anyOf": [whole(schemas, {"type": "object", "properties": {**schema["properties"], **one["properties"]},
                                          "required": schema.get("required", []) + one.get("required", [])})
                          for one in other.get("anyOf", [other])]}
    inner = {name: {key: whole(schemas, one) for key, one in value.items()} if name == "properties"
             else whole(schemas, value) for name, value in schema.items()}
    return {**inner, "additionalProperties": False} if "properties" in schema else inner


def could_be(schema, instance):
    """Whether no member with a fixed value has another one: hundreds of kinds of effects are told apart by that."""
    if not isinstance(instance, dict):
        return True
    for name, member in schema.get("properties", {}).items():
        fixed = [member["const"]] if "const" in member else member.get("enum")
        if fixed and name in instance and instance[name] not in fixed:
            return False
    return True


def any_of(validator, choices, instance, schema):
    likely = [one for one in choices if could_be(one, instance)]
    yield from Draft202012Validator.VALIDATORS["anyOf"](validator, likely or choices, instance, schema)


Judge = validators.extend(Draft202012Validator, {"anyOf": any_of})


def described(fault):
    """By the deepest cause: that none of some choices fits says little."""
    while fault.context:
        fault = max(fault.context, key=lambda one: len(one.absolute_path))
    return f"{'/'.join(map(str, fault.absolute_path))}: {fault.message[:300]}"


class Document:
    def __init__(self, text):
        self.document = json.loads(text)
        schemas = self.document["components"]["schemas"]
        self.schemas = {name: whole(schemas, schema) for name, schema in schemas.items()}
        self.operations = {operation["operationId"]: {"method": method.upper(), "path": path, **operation}
                           for path, methods in self.document["paths"].items()
                           for method, operation in methods.items()}

    def faults(self, operation_id, answer):
        """What the document does not say of this answer."""
        response = self.operations[operation_id]["responses"].get(str(answer.status))
        if response is None:
            return [f"status {answer.status} is not in the document"]
        if "$ref" in response:
            response = self.document["components"]["responses"][response["$ref"].split("/")[-1]]
        for name in "Allow", "WWW-Authenticate":
            if (name in answer.headers) != (name in response.get("headers", {})):
                return [f"the response and the document disagree about the header {name}"]
        content = response.get("content", {})
        if not answer.body and not content:
            return []
        if answer.media_type not in content:
            return [f"{answer.media_type} is not in the document"]
        if not answer.media_type.endswith("json"):
            return []
        schema = {**content[answer.media_type]["schema"], "components": {"schemas": self.schemas}}
        faults = Judge(schema, format_checker=FormatChecker()).iter_errors(json.loads(answer.body))
        return [described(fault) for fault in faults]
