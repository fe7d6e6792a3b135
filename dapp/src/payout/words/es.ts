import type { ProofMessages } from './en.ts'

export const es: ProofMessages = {
  'proof.result': 'El resultado',
  'proof.open': 'Comprobar con un archivo de prueba',
  'proof.used': 'Un archivo de prueba indicó dónde buscar. Su navegador comprobó cada paso en la cadena.',
  'proof.doubt': 'Un archivo de prueba erróneo también puede causar esto.',
  'proof.none': 'Ningún operador ha publicado un archivo de prueba utilizable para este pago.',
  'proof.scan': 'Comprobar sin archivo de prueba (lento)',
}
