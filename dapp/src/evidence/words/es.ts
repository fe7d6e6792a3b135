import type { EvidenceMessages } from './en.ts'

export const es: EvidenceMessages = {
  'state.open': 'Cualquiera puede impugnar esta medición hasta esta fecha: {time}. Después es definitiva.',
  'state.disputed':
    'Alguien impugna esta medición. Los pagos que no cubren las fianzas de los operadores esperan hasta esta fecha: {time}.',
  'state.final': 'Definitiva desde esta fecha: {time}. Ya nadie puede cambiarla.',
  'state.upheld': 'Fue impugnada y confirmada. Definitiva desde esta fecha: {time}.',
  'state.void': 'Esta medición es nula: fue impugnada y resultó errónea. Nunca se paga nada con ella.',
  provisional: 'La fuente todavía puede corregir sus datos.',

  'fact.method': 'Método',
  'fact.uncertainty': 'Incertidumbre',
  'fact.no-uncertainty': 'no indicada',
  'fact.quality': 'Calidad',
  'eql.0': 'nivel 0 de 4: no se sabe de dónde vienen los datos',
  'eql.1': 'nivel 1 de 4: se conoce el origen de los datos',
  'eql.2': 'nivel 2 de 4: método validado, con su incertidumbre',
  'eql.3': 'nivel 3 de 4: varios operadores la calcularon con sus propios datos',
  'eql.4': 'nivel 4 de 4: además, varias fuentes y aparatos que firman',

  'check.title': 'Compruébelo usted',
  'check.intro': 'Su navegador lo comprueba ahora. No necesita confiar en este sitio ni en ningún operador.',
  'compute.title': 'El resultado',
  'compute.same': 'Su navegador aplicó el método a los datos. También obtiene {value}.',
  'compute.differs': 'Su navegador aplicó el método a los datos. Obtiene {value}, no {signed}.',
  'compute.no-data': 'Sin los datos no hay nada que calcular.',
  'compute.other-code': 'Esta página no tiene la versión del método que se usó. Esta orden la tiene:',
  'compute.series': 'Lo que da el método a lo largo del período: de {least} a {most}.',
  'compute.left-out':
    'Estaciones cuyas mediciones no contaron algunos días, porque no coincidían con las demás o se contradecían:',
  'signed.title': 'Quién lo firmó',
  'signed.text': '{signed} de {operators} operadores.',
  'signed.each': 'Cada uno obtuvo los datos y calculó el mismo resultado.',
  'signed.operators': 'Todos los operadores, y lo que han hecho hasta ahora',

  'changes.title': 'Impugnaciones y correcciones',
  'changes.none': 'Nadie impugnó esta medición, y no hay otro resultado para el mismo período.',
  'dispute.disputed': 'Alguien la impugnó',
  'dispute.extended': 'Hay más tiempo para decidir',
  'dispute.upheld': 'Fue confirmada',
  'dispute.voided': 'Resultó errónea',
  'object.title': 'Impugnar esta medición',
  'object.text':
    'Los pagos que no cubren las fianzas de los operadores esperan hasta que respondan quienes deciden, o hasta que acabe su plazo.',
  'object.cost': 'Usted paga una fianza de {amount}. La recupera si la medición resulta errónea. Si no, la pierde.',
  'object.reason': '¿Por qué es errónea?',
  'object.no-reason': 'Escriba por qué es errónea.',
  'object.done':
    'Usted impugnó la medición. Envíe su razón, palabra por palabra, a quienes deciden: la cadena solo tiene su huella.',
  'object.copy': 'Copiar la razón',
  'revision.newer': 'Hay un resultado más reciente para el mismo período: {value}',
  'revision.older': 'Este resultado sustituye a uno anterior: {value}',
}
