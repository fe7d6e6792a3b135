import type { RoundMessages } from './en.ts'

export const es: RoundMessages = {
  'round.unnamed': 'Ronda de fondos',
  'round.pool': 'se suman a lo que da la gente',
  'round.how':
    'Cuantas más personas dan a un proyecto, más recibe de esto. Si solo le dio una persona, no recibe nada de esto.',
  'round.about': 'Sobre esta ronda',
  'round.applying': 'Los proyectos pueden presentarse hasta el {until}. Se puede dar a partir del {from}.',
  'round.waiting': 'Se puede dar a partir del {from}.',
  'round.contribution': 'Se puede dar hasta el {until}.',
  'round.review': 'Ya no se puede dar. Los proyectos se revisan hasta el {until}.',
  'round.matching': 'Ya no se puede dar. Lo siguiente es calcular las partes de los proyectos.',
  'round.payout': 'Las partes de los proyectos son definitivas y se están pagando.',
  'round.lapsed':
    'Ningún resultado quedó firme a tiempo, así que los proyectos no reciben ninguna parte. Solo reciben lo que dio la gente. El resto vuelve a quien lo puso.',
  'round.cancelled': 'Esta ronda se canceló. Todo el dinero vuelve a quien lo dio.',

  'rules.title': 'Fechas y reglas',
  'rules.apply': 'Los proyectos se presentan hasta',
  'rules.give': 'Se da',
  'rules.review': 'Los proyectos se revisan hasta',
  'rules.payout': 'Todo se paga a más tardar',
  'rules.cap': 'Parte máxima del fondo para un proyecto',

  'projects.title': 'Proyectos',
  'projects.none': 'Todavía no participa ningún proyecto.',
  'project.unnamed': 'Proyecto {number}',
  'project.read': 'Leer lo que planea',
  'project.given': 'Dado por la gente',
  'project.people': 'Personas que dieron',
  'project.estimate': 'Añadido por el fondo, si la ronda terminara ahora',
  'project.matched': 'Añadido por el fondo',
  'project.out': 'Este proyecto ya no participa. Lo que la gente le dio se devuelve.',
  'project.held': 'Los pagos a este proyecto están detenidos hasta el {until}.',
  'project.through-you': 'Con su donación, el fondo añade {more} más.',

  'apply.title': 'Presentar un proyecto',
  'apply.text':
    'Escriba qué planea, dónde y para quién. La primera línea es el nombre del proyecto. Todos pueden leer este texto, para siempre. La cuenta con la que lo envía recibe el dinero.',
  'apply.words': 'Su proyecto',
  'apply.nothing': 'Escriba algo sobre su proyecto. No se envió nada.',
  'apply.done': 'Su solicitud ha llegado. Quienes organizan la ronda deciden sobre ella.',

  'give.title': 'Dar',
  'give.amount': 'Su donación a «{project}»',
  'give.choose': 'Escriba una cantidad en uno o varios proyectos. Basta un solo pago para todos.',
  'give.token': 'Dar en',
  'give.text': 'Usted da {amount}. Puede recuperarla hasta el {until}.',
  'give.nothing': 'Escriba una cantidad en al menos un proyecto.',
  'give.no-person':
    'En esta ronda cada persona cuenta una vez, así que alguien tiene que confirmar quién es usted. Esta cuenta no está confirmada. No se envió nada. Pregunte a quienes organizan la ronda.',
  'give.other-account':
    'Usted ya participa con otra cuenta: {account}. No se envió nada. Elija esa cuenta en su billetera.',
  'give.paid-by-other':
    'Otra persona pagó lo que usted dio al proyecto {number}, así que no puede añadir nada. No se envió nada. Recupere primero esa donación.',
  'give.done': 'Sus {amount} llegaron a la ronda. Puede recuperarlos hasta el {until}.',

  'mine.title': 'Lo que usted dio',
  'mine.none': 'Esta cuenta no ha dado nada en esta ronda.',
  'mine.back': 'Recuperarlo',
  'mine.back-text': 'Todo lo que dio a «{project}» vuelve a quien lo pagó.',
  'mine.returned': 'Se recuperó su donación a «{project}».',

  'again.title': 'Calculado de nuevo',
  'again.same':
    'Su navegador calculó otra vez todas las sumas y partes a partir de lo que dio cada persona. La blockchain dice lo mismo.',
  'again.differs':
    'La blockchain tiene otros números que los que resultan de las donaciones. No confíe en esta página y avise a quienes organizan la ronda.',

  'new.title': 'Abrir una ronda de financiación',
  'new.text': 'La gente da a proyectos y usted añade dinero. Nadie puede cambiar después las fechas ni las reglas.',
  'new.name': 'Nombre de la ronda',
  'new.from': 'Se da desde',
  'new.until': 'Se da hasta',
  'new.cap': 'Máximo del fondo para un proyecto, en por ciento',
  'new.office': 'Cuenta que acepta proyectos y confirma a los residentes; déjela vacía para usar la suya',
  'new.dates': 'Las fechas no están en este orden, o la primera ya pasó. No se envió nada.',
  'new.no-power':
    'Esta cuenta no puede abrir rondas. Las instituciones que gobiernan lo permiten con una decisión. No se envió nada.',
  'new.no-service':
    'En esta blockchain no se puede confirmar a los residentes, así que aquí no se pueden abrir rondas.',
  'new.wallet':
    'Su billetera puede preguntar dos veces: la primera por la lista de residentes confirmados, que sus próximas rondas también usan.',
  'new.done': 'La ronda está abierta: ir a su página',

  'run.title': 'Para quienes organizan la ronda',
  'run.by-rail': 'Los miembros del rail «{rail}» aceptan proyectos y liberan pagos mediante propuestas.',
  'run.account': 'Solo {account} puede hacerlo. No se envió nada. Elija esa cuenta en su billetera.',
  'run.reason': 'Su motivo. La blockchain guarda solo su huella: conserve usted el texto.',
  'run.fund': 'Añadir dinero al fondo',
  'run.fund-text': 'Lo que los proyectos no reciban vuelve a usted.',
  'run.funded': '{amount} llegaron al fondo.',
  'run.found': 'Recuperar dinero encontrado',
  'run.found-text':
    'Alguien envió dinero a la dirección de esta ronda con una simple transferencia. Hasta que termine la revisión de los proyectos, se puede añadir al fondo de la ronda. Después va al fondo común. Cualquiera puede hacerlo.',
  'run.found-done': 'El dinero ha llegado.',
  'run.applications': 'Solicitudes',
  'run.accept': 'Aceptar',
  'run.accept-text': 'El proyecto participa en la ronda, con exactamente el documento que presentó.',
  'run.reject': 'Rechazar',
  'run.reject-text': 'El proyecto no participa. Puede presentarse otra vez.',
  'run.exclude': 'Excluir',
  'run.exclude-text': 'El proyecto ya no participa. Lo que la gente le dio se devuelve. Esto no se puede deshacer.',
  'run.decided': 'Está decidido.',
  'run.attest': 'Confirmar a un residente',
  'run.attest-text':
    'Entonces el residente puede dar. La blockchain no recibe ni nombre ni número: un seudónimo representa a la persona. Su billetera pide una firma y luego el envío. Para muchos residentes, abra una tabla.',
  'run.resident': 'Cuenta del residente',
  'run.person': 'Número del residente en su registro',
  'run.bad-resident': 'Falta la cuenta o el número, o no está completo. No se envió nada.',
  'run.attested': 'El residente está confirmado y ya puede dar.',
  'run.list': 'O una tabla de muchos residentes, con las columnas «account» y «person»',
  'run.list-read':
    'Residentes en esta tabla: {count}. Su billetera pregunta una vez por cada 40 que aún no están confirmados.',
  'run.all-attested': 'Todos los residentes de esta tabla ya están confirmados. No se envió nada.',
  'run.attested-all': 'Los residentes están confirmados y ya pueden dar.',
  'run.push': 'Calcular las partes en la blockchain',
  'run.push-text':
    'Cualquiera puede hacerlo y nadie puede cambiar el resultado. Si hay muchísimos proyectos, esta página pide más de una transacción.',
  'run.pushed': 'Está calculado.',
  'posts.none':
    'Las partes de esta ronda se calculan fuera de la cadena de bloques y luego se publican en ella. Nadie lo ha hecho aún.',
  'posts.right': 'Las partes se publicaron y su navegador calculó las mismas. Se pueden impugnar hasta el {time}.',
  'posts.wrong': 'Alguien publicó partes incorrectas. Hay que impugnarlas antes del {time} con este comando:',
  'posts.post': 'Publicar las partes',
  'posts.post-text':
    'Su navegador calculó las partes. Su billetera deposita {bond}, que recupera después. Si alguien impugna las partes, usted debe responder a tiempo o pierde {bond}. El comando nexus fund watch responde por usted: déjelo en marcha hasta que las partes sean definitivas.',
  'posts.posted': 'Las partes están publicadas.',
  'posts.apply': 'Hacer definitivas las partes',
  'posts.apply-text':
    'Las partes publicadas se mantuvieron y su navegador calculó las mismas. Ahora se puede pagar a los proyectos. Cualquiera puede hacerlo.',
  'run.pay': 'Pagar a «{project}»',
  'run.pay-text': 'Envía al proyecto lo que puede recibir ahora. Cualquiera puede hacerlo.',
  'run.paid': '{amount} llegaron al proyecto.',
  'run.nothing-due': 'Ahora no se puede pagar nada a este proyecto. No se envió nada.',
  'run.release': 'Liberar la siguiente parte para «{project}»',
  'run.release-text':
    'El proyecto hizo lo que prometió para la siguiente parte. Después, cualquiera puede enviarle el dinero.',
  'run.forfeit': 'Detener la parte de «{project}»',
  'run.forfeit-text':
    'El proyecto no hizo lo que prometió. Conserva lo que ya se liberó, y el resto de su parte va al fondo común. Esto no se puede deshacer.',
  'run.rest': 'Recuperar lo que no se usó',
  'run.rest-text': 'Para quienes pusieron dinero en el fondo.',
  'run.no-rest': 'No queda nada para esta cuenta. No se envió nada.',
}
