import type { PasskeyMessages } from './en.ts'

export const es: PasskeyMessages = {
  'key.continue': 'Continuar con mi huella',
  'key.show': 'Verlo para mi cuenta con huella',
  'key.refused': 'Su teléfono no lo confirmó, así que no pasó nada. Inténtelo de nuevo.',
  'key.failed': 'Este teléfono no pudo usar una llave de acceso:',
  'key.needs-wallet': 'Este paso necesita una billetera. Una cuenta con huella no puede hacerlo.',
  'key.not-owner': 'Este teléfono no puede usar la cuenta ahora. Abra «Mi cuenta» para ver qué hacer.',
  'key.not-accepted': 'La cadena no lo acepta ahora, así que no se pagó nada.',

  'start.text':
    'Su teléfono guarda la llave de su cuenta. Usted confirma con su huella, su cara o su PIN. No necesita aplicación ni contraseña.',
  'start.make': 'Crear mi cuenta',
  'start.find': 'Tengo una cuenta: confirmar dos veces',

  'order.waits': 'Confirmado. Esperando a la cadena.',
  'order.no-payer': 'Usted lo confirmó, pero todavía nadie paga la tarifa de la red. Esta página sigue preguntando.',
  'order.other-way': 'Dejar que otra persona pague la tarifa',
  'order.link':
    'Cualquiera con una billetera puede enviarlo desde este enlace, y no puede cambiarlo. Si nadie lo hace antes del {time}, no se paga nada y usted puede empezar de nuevo.',
  'order.own-wallet': 'Tengo una billetera',
  'order.over': 'Esto no se hizo y no se pagó nada. Su plazo terminó, o su cuenta hizo otra cosa antes.',
  'order.again': 'Empezar de nuevo',

  'carry.title': 'Pagar una tarifa de la red por alguien',
  'carry.text':
    'El titular de esta cuenta le pide enviar una solicitud a la cadena. Usted solo paga la tarifa de la red.',
  'carry.done': 'Está hecho. Gracias.',

  'me.title': 'Mi cuenta',
  'me.none': 'Las cuentas con huella no están disponibles aquí',
  'me.bad-link': 'Falta una parte de este enlace. Pídalo de nuevo.',
  'me.receive': 'Para recibir dinero o una cobertura, dé su número de cuenta:',
  'me.copy': 'Copiar el número',
  'me.covers': 'Mis coberturas',
  'me.leave': 'Usar otra cuenta',
  'me.leave-text': 'Esta página olvida la cuenta. La llave de acceso queda en su teléfono y la abre de nuevo.',
  'me.forget': 'Cerrar sesión',

  'pay.title': 'Enviar dinero',
  'pay.amount': 'Importe',
  'pay.to': 'A la cuenta',
  'pay.bad-amount': 'Escriba un importe de {balance} como máximo.',
  'pay.bad-account': 'Este número de cuenta no es correcto. Cópielo de nuevo: empieza por 0x y tiene 42 caracteres.',
  'pay.check': 'Usted envía {amount} a {to}. Nadie puede deshacerlo.',
  'pay.done': '{amount} llegaron a {to}.',

  'trust.title': 'Si pierde su teléfono',
  'trust.nobody': 'Sin personas de confianza, nadie puede devolverle esta cuenta.',
  'trust.rule':
    '{threshold} de estas {count} personas pueden pasar su cuenta a un teléfono nuevo. Usted tiene {delay} para impedirlo.',
  'trust.link': 'Envíe ahora este enlace a cada una. Lo necesitará en un teléfono nuevo.',
  'trust.choose': 'Elegir personas de confianza',
  'trust.accounts': 'Sus números de cuenta, uno por línea. Tres personas son una buena elección.',
  'trust.threshold': 'Cuántas deben estar de acuerdo',
  'trust.delay': 'Su plazo para impedirlo',
  'trust.bad-account': '«{text}» no es el número de cuenta de otra persona.',
  'trust.too-many': 'Indique siete personas como máximo, cada una solo una vez.',
  'trust.check':
    'Juntas, {threshold} de estas {count} personas pueden quedarse con su cuenta y su dinero, salvo que usted lo impida en {delay}. Indique solo a personas que conozca bien.',
  'trust.done': 'Su elección está guardada.',

  'stop.title': 'Su cuenta se está pasando a otro teléfono',
  'stop.look': 'Impedirlo',
  'stop.text':
    'Sus personas de confianza han aceptado. Desde el {time}, el otro teléfono puede quedarse con su cuenta y su dinero. Si ese teléfono no es suyo, impídalo ahora.',
  'stop.done': 'Está detenido. Hable con sus personas de confianza o elija a otras.',

  'lost.title': 'Perdí mi teléfono',
  'lost.text':
    'Puede que su teléfono nuevo ya tenga su llave de acceso: pruebe eso primero. Si no, sus personas de confianza pueden devolverle su cuenta. Tienen un enlace con su número.',
  'lost.account': 'Su número de cuenta',
  'lost.make': 'Pedir mi cuenta',
  'lost.nobody': 'Esta cuenta no tiene personas de confianza, así que nadie puede pasarla a este teléfono.',
  'lost.getting': 'Recupere su cuenta',
  'lost.ask':
    'Este teléfono no puede usar la cuenta ahora. Envíe este enlace a sus personas de confianza. Luego llámelas o véalas, y léales este código:',
  'lost.agreed': 'Han aceptado: {count}. Se necesitan: {threshold}.',
  'lost.wait': 'Ya han aceptado suficientes personas. Vuelva el {time} para tomar su cuenta.',
  'lost.ready': 'La espera terminó. Tome su cuenta ahora: el teléfono anterior ya no podrá usarla.',

  'help.title': 'Ayude a alguien a recuperar su cuenta',
  'help.text': 'Alguien le pide pasar esta cuenta, con todo su dinero, a un teléfono nuevo:',
  'help.call':
    'Un ladrón también puede enviar un enlace así. Llame o vea al titular y pídale el código de su teléfono nuevo. Nunca lo tome de un mensaje.',
  'help.code': 'El código que le lee el titular',
  'help.other-code':
    'Este código no corresponde al enlace. Revise los dígitos. Si son correctos, el enlace no es del titular.',
  'help.not-trusted': 'El titular no indicó su cuenta {account} como persona de confianza.',
  'help.done': 'Usted ha aceptado. Gracias.',
  'help.undo': 'Retirar mi aceptación',
  'help.undone': 'Su aceptación está retirada.',
  'help.over': 'La cuenta ya está en el teléfono nuevo.',
}
