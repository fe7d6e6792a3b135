import { JSONValue, JSONValueKind, TypedMap } from '@graphprotocol/graph-ts'

export function text(object: TypedMap<string, JSONValue>, name: string): string | null {
  const value = object.get(name)
  return value != null && value.kind == JSONValueKind.STRING ? value.toString() : null
}
